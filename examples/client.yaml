# Sends up to ten requests a second to the Service "hello", without retries, and logs a summary of every twenty.
apiVersion: v1
kind: Pod
metadata: {name: client}
spec:
  terminationGracePeriodSeconds: 1
  containers:
    - name: client
      image: busybox:1.36
      command:
        - sh
        - -c
        - |
          until timeout 5 wget -q -O /dev/null http://hello 2>/dev/null; do sleep 1; done
          v1=0 v2=0 lost=0 sent=0
          while sleep 0.1; do
            case $(timeout 30 wget -q -O - http://hello) in
              *v=1) v1=$((v1 + 1)) ;;
              *v=2) v2=$((v2 + 1)) ;;
              *) lost=$((lost + 1)) ;;
            esac
            sent=$((sent + 1))
            if [ $((sent % 20)) = 0 ]; then
              echo "last 20: v1=$v1 v2=$v2   total: sent=$sent lost=$lost"
              v1=0 v2=0
            fi
          done
