#!/usr/bin/perl -I/usr/share/stand-in
# Takes shipments from the queue, and reports each to orders as dispatched.
use strict;
use warnings;
use StandIn::Http;
use StandIn::Json;
use StandIn::Program;
use StandIn::Redis;
use StandIn::Server;

my $QUEUE = 'rabbitmq:5672';
my $WAIT_SECONDS = 20;

# The shipment is moved to the other end of the same list and removed only afterwards, so a crash does not lose it.
# Reporting it twice is harmless.
sub dispatch_next {
  my $message = StandIn::Redis::pipeline($QUEUE, $WAIT_SECONDS + 5,
    [BRPOPLPUSH => 'shipments', 'shipments', $WAIT_SECONDS]) // return;
  my $shipment = from_json($message);
  if (eval { call(PUT => "orders/orders/$shipment->{order}/dispatch", {pod => pod_name()}) }) {
    log_line("dispatched parcel $shipment->{parcel} of order $shipment->{order}");
  } else {
    die $@ unless ref $@ && $@->{status} == 404;
    log_line("discarded parcel $shipment->{parcel}: $@->{message}");
  }
  redis($QUEUE, LREM => 'shipments', 1, $message);
}

my $child = fork // die "cannot fork: $!\n";
StandIn::Program::repeat(\&dispatch_next) unless $child;
serve({port => 80});
