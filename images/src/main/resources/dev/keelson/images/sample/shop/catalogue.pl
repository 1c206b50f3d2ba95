#!/usr/bin/perl -I/usr/share/stand-in
# Serves the products in catalogue-db. Prices are in cents.
use strict;
use warnings;
use StandIn::Http;
use StandIn::Json;
use StandIn::Program;
use StandIn::Redis;
use StandIn::Server;

my $STORE = 'catalogue-db:3306';

# The store is empty whenever its pod is new, so the initial products are added on demand.
sub products {
  my $stored = redis($STORE, HVALS => 'products');
  if (!@$stored) {
    my @additions = map { [HSETNX => 'products', $_->{id}, to_json($_)] } @{from_json(read_file('products.json'))};
    $stored = (transaction($STORE, @additions, [HVALS => 'products']))[-1];
  }
  return [sort { $a->{name} cmp $b->{name} } map { from_json($_) } @$stored];
}

serve({port => 80},
  'GET /catalogue' => \&products,
  'GET /catalogue/([\w-]+)' => sub {
    my (undef, $id) = @_;
    my ($product) = grep { $_->{id} eq $id } @{products()};
    return $product // refuse(404, "the catalogue has no product \"$id\"");
  });
