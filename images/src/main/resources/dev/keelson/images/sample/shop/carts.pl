#!/usr/bin/perl -I/usr/share/stand-in
# Keeps the cart of each customer in carts-db, as the quantity of each product.
use strict;
use warnings;
use StandIn::Http;
use StandIn::Redis;
use StandIn::Server;

my $STORE = 'carts-db:27017';
my $LIFETIME_SECONDS = 24 * 3600;

# Runs the commands, and returns the cart as it is afterwards.
sub cart_after {
  my ($customer, @commands) = @_;
  my %quantities = @{(transaction($STORE, @commands, [HGETALL => "cart:$customer"]))[-1]};
  return [map { {id => $_, quantity => 0 + $quantities{$_}} } sort keys %quantities];
}

serve({port => 80},
  'GET /carts/(\w+)' => sub {
    my (undef, $customer) = @_;
    return cart_after($customer);
  },
  'DELETE /carts/(\w+)' => sub {
    my (undef, $customer) = @_;
    return cart_after($customer, [DEL => "cart:$customer"]);
  },
  'POST /carts/(\w+)/items/([\w-]+)' => sub {
    my (undef, $customer, $product) = @_;
    return cart_after($customer,
      [HINCRBY => "cart:$customer", $product, 1], [EXPIRE => "cart:$customer", $LIFETIME_SECONDS]);
  },
  'DELETE /carts/(\w+)/items/([\w-]+)' => sub {
    my (undef, $customer, $product) = @_;
    return cart_after($customer, [HDEL => "cart:$customer", $product]);
  });
