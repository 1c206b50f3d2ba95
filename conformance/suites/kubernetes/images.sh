# shellcheck shell=bash disable=SC2154 # the harness sets the variables
# The images that the conformance tests name, except busybox and pause, which are among the sample images.

readonly image_sources=$cache/kubernetes-sources/src/k8s.io/kubernetes/test/images e2e_images=kubernetes-e2e-test-images

prepare_e2e_images() {
  local image
  need_installed busybox:busybox-static cc:gcc /usr/include/stdio.h:libc6-dev
  for image in agnhost nautilus nonroot nonewprivs httpd etcd sample_apiserver; do
    cached "kubernetes-image-$image" "${image}_image"
  done
}

agnhost_image() {
  debian_packages trixie '^(z?lib|bind9|(curl|netcat-openbsd|iproute2|bash|dash)$)' \
    bind9-dnsutils curl netcat-openbsd iproute2 bash dash libc-bin
  # busybox's shell would run its own nc, which lacks options.
  ln -sf dash root/usr/bin/sh
  ln -s nc.openbsd root/usr/bin/nc
  mkdir root/uploads
  cp "$cache/kubernetes/agnhost" "$image_sources"/agnhost/porter/localhost.{crt,key} root
  ln -s agnhost root/agnhost-2
  cp -a root copy
  finish_image '"Entrypoint": ["/agnhost"], "Cmd": ["pause"]' e2e-test-images/agnhost:2.2{1,0}
  mv copy root
  finish_image '"Cmd": ["sh"]' $e2e_images/jessie-dnsutils:1.0
}

nautilus_image() {
  mkdir root
  cp "$cache/kubernetes/agnhost" "$image_sources"/nautilus/html/* root
  finish_image '"Entrypoint": ["/agnhost"], "Cmd": ["test-webserver"]' $e2e_images/nautilus:1.0
}

nonroot_image() { finish_image '"User": "1234", "Cmd": ["sh"]' $e2e_images/nonroot:1.0; }

nonewprivs_image() {
  mkdir -p root/usr/local/bin
  cc -static -o root/usr/local/bin/nnp -x c - <<'END'
#include <stdio.h>
#include <unistd.h>
int main(void) { return printf("Effective uid: %d\n", geteuid()) < 0; }
END
  chmod u+s root/usr/local/bin/nnp
  finish_image '"Cmd": ["nnp"]' $e2e_images/nonewprivs:1.0
}

# The tests want only a web server, also of nginx. Some move its page away, to make a probe fail.
httpd_image() {
  local name pages=/usr/local/apache2/htdocs
  for name in httpd:2.4.3{8,9}-alpine nginx:1.1{4,5}-alpine; do
    mkdir -p root$pages
    echo "<h1>It works!</h1> $name" >root$pages/index.html
    finish_image "\"Cmd\": [\"httpd\", \"-f\", \"-v\", \"-h\", \"$pages\"]" "library/$name"
  done
}

# The store of the sample API server.
etcd_image() {
  debian_packages trixie '^(libc6|etcd-server)$' etcd-server
  mkdir -p root/usr/local/bin
  mv root/usr/bin/etcd root/usr/local/bin
  finish_image '"Cmd": ["etcd"]' etcd:3.4.13-0
}

sample_apiserver_image() {
  mkdir root
  cp "$cache/kubernetes/sample-apiserver" root
  finish_image '"Entrypoint": ["/sample-apiserver"]' $e2e_images/sample-apiserver:1.17
}
