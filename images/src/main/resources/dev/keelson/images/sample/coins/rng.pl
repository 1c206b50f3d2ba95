#!/usr/bin/perl -I/usr/share/stand-in
# Serves random bytes. It handles one request at a time and takes 0.1 s for each, as the tutorial's service does, so
# that it becomes the bottleneck at ten hashes per second until it is scaled too.
use strict;
use warnings;
use StandIn::Http;
use StandIn::Program;
use StandIn::Server;

my $BYTES_MAX = 65536;

serve({port => 80, concurrency => 1},
  'GET /' => sub { text('rng (stand-in) on ' . pod_name() . ": GET /N returns N random bytes\n") },
  'GET /([0-9]+)' => sub {
    my (undef, $count) = @_;
    refuse(400, "request at most $BYTES_MAX bytes") if $count > $BYTES_MAX;
    pause(0.1);
    return text(random_bytes($count), 'application/octet-stream');
  });
