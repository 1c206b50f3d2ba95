#!/usr/bin/perl -I/usr/share/stand-in
# Turns a cart into an order with the help of the other services, and keeps it in orders-db. An order is a hash with the
# field "order", and the fields "shipping" and "dispatch" for the steps that follow.
use strict;
use warnings;
use StandIn::Http;
use StandIn::Json;
use StandIn::Program;
use StandIn::Redis;
use StandIn::Server;

my $STORE = 'orders-db:27017';
my $LIFETIME_SECONDS = 24 * 3600;
my $LOCK_SECONDS = 30;
my $LISTED_MAX = 10;

sub step {
  my ($service, $pod, $result) = @_;
  return {service => $service, pod => $pod, result => $result};
}

# Collects an order and has its payment authorized. It changes nothing.
sub prepare {
  my ($customer, $card) = @_;
  my ($cart, $carts_pod) = call(GET => "carts/carts/$customer");
  refuse(400, 'the cart is empty: add a product first') unless @$cart;
  my ($total, $pairs, $catalogue_pod, @items) = (0, 0);
  for my $item (@$cart) {
    (my $product, $catalogue_pod) = call(GET => "catalogue/catalogue/$item->{id}");
    push @items, {%$item, name => $product->{name}, price => $product->{price}};
    $total += $item->{quantity} * $product->{price};
    $pairs += $item->{quantity};
  }
  my ($recipient, $user_pod) = call(GET => "user/customers/$customer");
  my ($payment, $payment_pod) = call(POST => 'payment/payments', {card => $card, amount => $total});
  return {id => random_id(6), time => time, items => \@items, total => $total, recipient => $recipient, steps => [
    step(carts => $carts_pod, $pairs == 1 ? '1 pair' : "$pairs pairs"),
    step(catalogue => $catalogue_pod, sprintf('$%.2f in total', $total / 100)),
    step(user => $user_pod, "$recipient->{name}, $recipient->{address}"),
    step(payment => $payment_pod, "authorized for the card ending in $payment->{card}"),
    step(orders => pod_name(), 'saved')]};
}

sub place {
  my ($customer, $card) = @_;
  my $order = prepare($customer, $card);
  my $id = $order->{id};
  # Saved before shipping, because queue-master may report the dispatch before shipping has responded.
  transaction($STORE, [HSET => "order:$id", order => to_json($order)], [EXPIRE => "order:$id", $LIFETIME_SECONDS],
    [LPUSH => "orders:$customer", $id], [EXPIRE => "orders:$customer", $LIFETIME_SECONDS]);
  my ($shipment, $pod) = eval { call(POST => 'shipping/shipments', {order => $id}) };
  if (my $error = $@) {
    transaction($STORE, [DEL => "order:$id"], [LREM => "orders:$customer", 0, $id]);
    die $error;
  }
  transaction($STORE, [HSET => "order:$id", shipping => to_json(step(shipping => $pod, "parcel $shipment->{parcel}"))],
    [LTRIM => "orders:$customer", 0, $LISTED_MAX - 1]);
  eval { call(DELETE => "carts/carts/$customer") }
    or log_line("order $id was placed, but its cart was not emptied: " . StandIn::Http::message_of($@));
  return load($id);
}

sub load {
  my ($id) = @_;
  my ($saved, $shipping, $dispatch) = @{redis($STORE, HMGET => "order:$id", qw(order shipping dispatch))};
  return () unless $saved;
  my $order = from_json($saved);
  push @{$order->{steps}}, map { from_json($_) } grep { defined } $shipping, $dispatch;
  return {%$order, status => $dispatch ? 'shipped' : $shipping ? 'queued' : 'saved'};
}

serve({port => 80},
  'GET /customers/(\w+)/orders' => sub {
    my (undef, $customer) = @_;
    return [map { load($_) } @{redis($STORE, LRANGE => "orders:$customer", 0, $LISTED_MAX - 1)}];
  },
  'POST /customers/(\w+)/orders' => sub {
    my ($request, $customer) = @_;
    my $card = text_field(json_body($request), 'card');
    # Without the lock, a double click would order the same cart twice.
    redis($STORE, SET => "lock:$customer", 1, 'NX', EX => $LOCK_SECONDS)
      or refuse(409, 'another order of this customer is in progress');
    my $order = eval { place($customer, $card) };
    my $error = $@;
    eval { redis($STORE, DEL => "lock:$customer") };    # if this fails, the lock expires
    return $order // die $error;
  },
  'PUT /orders/(\w+)/dispatch' => sub {
    my ($request, $id) = @_;
    my $step = step('queue-master' => text_field(json_body($request), 'pod'), 'dispatched');
    redis($STORE, HEXISTS => "order:$id", 'order') or refuse(404, "the order $id does not exist");
    redis($STORE, HSET => "order:$id", dispatch => to_json($step));
    return $step;
  });
