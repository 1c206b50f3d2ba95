#!/usr/bin/perl -I/usr/share/stand-in
# Serves the length of the shipping queue in the same pod as Prometheus metrics.
use strict;
use warnings;
use StandIn::Redis;
use StandIn::Server;

serve({port => 9090},
  'GET /metrics' => sub {
    my $length = eval { redis('localhost:5672', LLEN => 'shipments') };
    return text("# TYPE rabbitmq_up gauge\nrabbitmq_up 0\n") unless defined $length;
    return text("# TYPE rabbitmq_up gauge\nrabbitmq_up 1\n"
      . "# TYPE rabbitmq_queue_messages gauge\nrabbitmq_queue_messages{queue=\"shipments\"} $length\n");
  });
