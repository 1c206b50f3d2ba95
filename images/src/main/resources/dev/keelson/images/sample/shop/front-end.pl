#!/usr/bin/perl -I/usr/share/stand-in
# Serves the shop's page, and forwards its requests to the other services on behalf of the session's customer.
use strict;
use warnings;
use StandIn::Http;
use StandIn::Program;
use StandIn::Redis;
use StandIn::Server;

my $SESSION_SECONDS = 24 * 3600;

# With SESSION_REDIS, session-db maps the cookie to a customer. Without it, the cookie is the customer's ID.
sub customer {
  my ($request) = @_;
  my ($session) = ($request->{headers}{cookie} // '') =~ /(?:^|; *)sid=([0-9a-f]{32})(?:;|\z)/;
  if (!$session) {
    $session = random_id(16);
    push @{$request->{reply_headers}}, "Set-Cookie: sid=$session; Path=/; HttpOnly; SameSite=Lax";
  }
  return $session if ($ENV{SESSION_REDIS} // 'false') =~ /^(?:false|0|)\z/;
  my $key = "session:$session";
  return (transaction('session-db:6379',
    [SETNX => $key, random_id(16)], [EXPIRE => $key, $SESSION_SECONDS], [GET => $key]))[-1];
}

sub add_to_cart {
  my ($request) = @_;
  my $id = text_field(json_body($request), 'id');
  refuse(400, '"id" must be the ID of a product in /catalogue') if $id !~ /^[\w-]+\z/;
  call(GET => "catalogue/catalogue/$id");    # rejects an unknown product
  return call(POST => 'carts/carts/' . customer($request) . "/items/$id");
}

sub check_out {
  my ($request) = @_;
  my $body = json_body($request);
  my $customer = customer($request);
  call(PUT => "user/customers/$customer", {name => $body->{name}, address => $body->{address}});
  return call(POST => "orders/customers/$customer/orders", {card => $body->{card}});
}

serve({port => 8079}, static_files(qw(index.html style.css shop.js)),
  'GET (/catalogue(?:/[\w-]+)?)' => sub {
    my (undef, $path) = @_;
    return call(GET => "catalogue$path");
  },
  'GET /cart' => sub { call(GET => 'carts/carts/' . customer(shift)) },
  'POST /cart' => \&add_to_cart,
  'DELETE /cart/([\w-]+)' => sub {
    my ($request, $id) = @_;
    return call(DELETE => 'carts/carts/' . customer($request) . "/items/$id");
  },
  'GET /orders' => sub { call(GET => 'orders/customers/' . customer(shift) . '/orders') },
  'POST /orders' => \&check_out);
