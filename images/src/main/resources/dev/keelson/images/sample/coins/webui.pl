#!/usr/bin/perl -I/usr/share/stand-in
# Serves the page with the graph, and the workers' counters from redis.
use strict;
use warnings;
use StandIn::Redis;
use StandIn::Server;

my $GRAPH_SECONDS = 120;
my $AVERAGE_SECONDS = 5;

sub average {
  my $sum = 0;
  $sum += $_ // 0 for @_;
  return $sum / @_;
}

sub progress {
  my $now = time;
  my $last = $now - 2;    # workers report a second after it has ended
  my ($totals, $workers, $recent, $counts) = transaction('redis:6379',
    [MGET => 'hashes', 'coins'], [ZCOUNT => 'workers', $now - $AVERAGE_SECONDS, '+inf'], [LRANGE => 'recent', 0, -1],
    [MGET => map { "hashes:$_" } $last - $GRAPH_SECONDS - $AVERAGE_SECONDS + 1 .. $last]);
  my @rates = map { average(@$counts[$_ .. $_ + $AVERAGE_SECONDS - 1]) } 0 .. $GRAPH_SECONDS;
  return {now => $now, hashes => 0 + ($totals->[0] // 0), coins => 0 + ($totals->[1] // 0), workers => $workers,
    rate => $rates[-1], rates => \@rates, recent => $recent};
}

serve({port => 80}, static_files(qw(index.html style.css graph.js)), 'GET /json' => \&progress);
