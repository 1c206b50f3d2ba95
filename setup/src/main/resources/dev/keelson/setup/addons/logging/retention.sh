#!/bin/sh
# Creates the database, and drops its oldest shards while it is too large. InfluxDB itself limits only the age of lines.
set -eu
: "${MAX_AGE:=7d}" "${MAX_MIB:=4096}"

run() { influx -host 127.0.0.1 -port 8087 -format csv -execute "$1"; }

# The limit on the size must hold even if MAX_AGE is wrong.
status=0
policy="DURATION $MAX_AGE SHARD DURATION 6h"
run "CREATE DATABASE logs WITH $policy NAME lines" >/dev/null 2>&1 ||
  run "ALTER RETENTION POLICY lines ON logs $policy" >/dev/null || status=1

# The columns are name, id, database, retention policy, shard group and start time.
for shard in $(run "SHOW SHARDS" | grep '^logs,' | sort -t , -k 6 | cut -d , -f 2); do
  [ "$(du -sm /var/lib/influxdb 2>/dev/null | cut -f 1)" -gt "$MAX_MIB" ] || break
  echo "The logs take more than $MAX_MIB MiB; dropping the oldest shard, $shard"
  run "DROP SHARD $shard"
done
exit $status
