# A Keelson cluster of three machines: a server, which also runs pods, and two nodes.
#
#   docker compose up -d
#   (umask 077; docker compose exec -T server kubeconfig >keelson.conf)
name: keelson

x-machine: &machine
  image: @IMAGE@
  pull_policy: never
  privileged: true
  restart: unless-stopped
  stop_grace_period: 90s

services:
  server:
    <<: *machine
    hostname: server
    command: [init]
    ports: ["127.0.0.1:6443:6443", "127.0.0.1:30080:30080"]
    volumes: ["server:/var", "join:/join", "/lib/modules:/lib/modules:ro"]
  node1:
    <<: *machine
    hostname: node1
    command: [join]
    depends_on: [server]
    volumes: ["node1:/var", "join:/join:ro", "/lib/modules:/lib/modules:ro"]
  node2:
    <<: *machine
    hostname: node2
    command: [join]
    depends_on: [server]
    volumes: ["node2:/var", "join:/join:ro", "/lib/modules:/lib/modules:ro"]

volumes:
  server:
  node1:
  node2:
  join: # At each start, the server writes a new node token here.
