# shellcheck shell=bash
# Stand-ins for the images that suites name, in the layout of docker-registry. Sourced by command.sh.

# finish_image SETTINGS REPOSITORY:TAG...: packs ./root with busybox, and removes it. SETTINGS are fields of the image's
# configuration in JSON.
finish_image() {
  local first=repositories/${2%:*} name repository
  rm -rf root/usr/share/{doc,locale,man} root/usr/lib/*/gconv
  pack_image "$2" "$1"
  for name in "${@:3}"; do
    repository=repositories/${name%:*}
    [[ $repository == "$first" ]] || { mkdir -p "$repository" && cp -r "$first"/_* "$repository"; }
    [[ ${name##*:} == "${2##*:}" ]] || cp -r "$first/_manifests/tags/${2##*:}" "$repository/_manifests/tags/${name##*:}"
  done
  rm -r root
}
