#!/usr/bin/perl -I/usr/share/stand-in
# Has bytes from rng hashed by hasher, and reports its progress to redis once a second. A hash that starts with 0 is a
# coin.
use strict;
use warnings;
use StandIn::Http;
use StandIn::Program;
use StandIn::Redis;

my $REDIS = 'redis:6379';
my $HISTORY_SECONDS = 300;
my $RECENT_COINS = 8;

my ($second, $hashes, @coins) = (time, 0);

# The counter of each second is the history for the graph. It relies on the nodes' clocks being synchronized.
sub report {
  my ($total) = transaction($REDIS,
    [INCRBY => 'hashes', $hashes],
    [INCRBY => "hashes:$second", $hashes], [EXPIRE => "hashes:$second", $HISTORY_SECONDS],
    [ZADD => 'workers', time, pod_name()], [ZREMRANGEBYSCORE => 'workers', 0, time - $HISTORY_SECONDS],
    [INCRBY => 'coins', scalar @coins], (map { [LPUSH => 'recent', $_] } @coins),
    [LTRIM => 'recent', 0, $RECENT_COINS - 1]);
  log_line("$hashes hashes done, $total by all workers");
}

die "invalid arguments \"@ARGV\": this stand-in takes none\n" if @ARGV;
StandIn::Program::announce('mining with rng, hasher and redis');
StandIn::Program::repeat(sub {
  pause(0.1);
  my $hash = fetch(POST => 'hasher/', scalar fetch(GET => 'rng/32'));
  if (time != $second) {
    report();
    ($second, $hashes, @coins) = (time, 0);
  }
  $hashes++;
  if ($hash =~ /^0/) {
    push @coins, $hash;
    log_line("found the coin $hash");
  }
});
