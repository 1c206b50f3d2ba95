#!/usr/bin/env bash
# What every kubectl on this machine has to do with the pods of streams.yaml; all do it at once, because most of it is
# waiting. Ends with a sentence that says so, or with what some of them answered instead.
set -euo pipefail

tool=$(readlink -f "$(command -v kubectl)")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
head -c 100000 /dev/urandom >"$work/sent"

# must ANSWER TEXT: the answer has the text.
must() {
  [[ $1 == *"$2"* ]] || {
    echo "$kubectl answers \"$1\" instead of \"$2\""
    exit 1
  }
}

# in_terminal COMMAND: what it shows there.
in_terminal() { SHELL=bash timeout 60 script -qfec "$1" "$work/$name.screen" 2>&1; }

# The terminal grows once the pod has seen its first size. The brackets keep grep from finding itself: script notes the command.
resized() {
  local sizes='for size in "24 80" "40 120"; do until [ "$(stty size)" = "$size" ]; do sleep 0.1; done; echo "is $size"; done'
  in_terminal "stty rows 24 cols 80
    { until grep -qs 'is 2[4] 80' $work/$name.screen; do sleep 0.1; done; stty rows 40 cols 120 </dev/tty; } &
    $kubectl exec -it page -- sh -c '$sizes'" </dev/null
}

# speak KUBECTL NAME: NAME is its own, in the pods too.
speak() {
  local kubectl=$1 name=$2 at following
  local once=(--rm --restart=Never --image=busybox:1 --pod-running-timeout=5m)
  local typed='read -r word; test -t 0 && echo "typed $word"'
  must "$(resized)" 'is 40 120'
  must "$("$kubectl" exec page -- sh -c 'exit 7' >/dev/null 2>&1 || echo "$?")" 7
  "$kubectl" cp "$work/sent" "page:/tmp/$name" >/dev/null
  "$kubectl" cp "page:/tmp/$name" "$work/$name" >/dev/null
  must "$(cmp "$work/sent" "$work/$name" && echo alike)" alike
  exec 3< <(exec timeout 60 "$kubectl" logs -f --tail=0 talker)
  must "$(head -n 1 <&3)" tick
  kill $!
  exec 3< <(exec timeout 60 "$kubectl" logs -f listener)
  following=$!
  # Standard input stays open until the word has been heard.
  { echo "$name" && grep -m 1 "heard $name" <&3 >"$work/$name.heard"; } |
    timeout 60 "$kubectl" attach -i listener >/dev/null 2>&1 || true
  kill "$following" || true
  must "$(<"$work/$name.heard")" "heard $name"
  must "$("$kubectl" run "$name" -i "${once[@]}" -- sh -c 'read -r word; echo "read $word"' \
    <<<it 2>&1)" 'read it'
  must "$(in_terminal "$kubectl run $name-t -it ${once[*]} -- sh -c '$typed'" <<<it)" 'typed it'
  must "$(in_terminal "$kubectl debug page -it --image=busybox:1 -c $name -- sh -c '$typed'" <<<it)" 'typed it'
  must "$("$kubectl" describe pod listener 2>&1)" 'Started container c'
  must "$("$kubectl" rollout status deployment/rolled --timeout=60s 2>&1)" 'successfully rolled out'
  must "$("$kubectl" drain node3 --dry-run=server --pod-selector=app=rolled 2>&1)" 'evicting pod default/rolled-'
  exec 3< <(exec timeout 60 "$kubectl" port-forward pod/page :80 2>&1)
  read -r _ _ at _ <&3
  must "$(curl -s -m 5 "http://$at")" 'Welcome to nginx!'
  kill $!
}

speaking=()
for kubectl in "$tool" "$tool".1.*; do
  [[ -x $kubectl ]] || continue
  speak "$kubectl" "by-$RANDOM-${#speaking[@]}" &
  speaking+=($!)
done
status=0
for each in "${speaking[@]}"; do wait "$each" || status=1; done
((status == 0)) && echo 'every kubectl speaks to containers'
