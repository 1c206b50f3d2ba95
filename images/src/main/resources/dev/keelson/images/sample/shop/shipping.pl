#!/usr/bin/perl -I/usr/share/stand-in
# Assigns a parcel number to an order, and puts the shipment into the queue that queue-master consumes.
use strict;
use warnings;
use StandIn::Http;
use StandIn::Json;
use StandIn::Program;
use StandIn::Redis;
use StandIn::Server;

serve({port => 80},
  'POST /shipments' => sub {
    my $order = text_field(json_body(shift), 'order');
    refuse(400, '"order" must be the ID of an order') if $order !~ /^\w+\z/;
    my $shipment = {order => $order, parcel => uc random_id(4)};
    redis('rabbitmq:5672', LPUSH => 'shipments', to_json($shipment));
    return $shipment;
  });
