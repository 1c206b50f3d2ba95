#!/usr/bin/perl -I/usr/share/stand-in
# Keeps the name and address of each customer in user-db.
use strict;
use warnings;
use StandIn::Http;
use StandIn::Json;
use StandIn::Redis;
use StandIn::Server;

# The versions of the tutorial's manifest use different variables.
my $STORE = $ENV{MONGO_HOST} // $ENV{mongo} // 'user-db:27017';
my $LIFETIME_SECONDS = 24 * 3600;

serve({port => 80},
  'GET /customers/(\w+)' => sub {
    my (undef, $id) = @_;
    return from_json(redis($STORE, GET => "customer:$id") // refuse(404, "the customer $id is not registered"));
  },
  'PUT /customers/(\w+)' => sub {
    my ($request, $id) = @_;
    my $body = json_body($request);
    my $customer = {map { ($_ => text_field($body, $_)) } qw(name address)};
    redis($STORE, SET => "customer:$id", to_json($customer), EX => $LIFETIME_SECONDS);
    return $customer;
  });
