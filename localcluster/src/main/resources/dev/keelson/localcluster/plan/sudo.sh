#!/bin/sh
# The sudo of a node of a local cluster. The node's shell is root already, so this runs the command directly. Unlike
# the machine's sudo, it need not be installed, and it keeps the PATH with the node's own programs.
fail() {
  echo "sudo: $1" >&2
  exit 1
}

user=root shell=''
while [ $# -gt 0 ]; do
  case $1 in
    -i | --login) shell=login ;;
    -s | --shell) shell=plain ;;
    -u | --user)
      [ $# -gt 1 ] || fail "$1 needs the name of a user"
      user=$2
      shift
      ;;
    --user=*) user=${1#*=} ;;
    -E | --preserve-env | -H | -n | --non-interactive) ;; # the environment is always kept, and no password is needed
    -v | --validate | -k) exit 0 ;;
    --) shift && break ;;
    -*) fail "$1 is not supported in a node, where you are root already: use -i, -s, -u USER or -E, or omit sudo" ;;
    *) break ;;
  esac
  shift
done

[ "$(id -u)" = 0 ] || fail "only root can use sudo in a node: leave this user's shell with \"exit\""
if [ $# = 0 ]; then
  [ -n "$shell" ] || fail 'no command given: use "sudo COMMAND", or "sudo -i" for a shell'
  set -- bash --norc
elif [ -n "$shell" ] && [ $# = 1 ]; then
  set -- bash -c "$1"
fi
[ "$shell" != login ] || cd || exit
[ "$user" = root ] || exec runuser -u "$user" -- env "$@"
exec env "$@" # which also accepts VARIABLE=VALUE before the command
