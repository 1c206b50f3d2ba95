#!/usr/bin/perl -I/usr/share/stand-in
# Authorizes a payment if the card number has a valid check digit and the amount is within a limit. It stores nothing.
use strict;
use warnings;
use StandIn::Http;
use StandIn::Server;

my $CENTS_MAX = 10000;

# The Luhn algorithm.
sub has_valid_check_digit {
  my ($number) = @_;
  my ($sum, $position) = (0, 0);
  for my $digit (reverse split //, $number) {
    my $value = $position++ % 2 ? 2 * $digit : $digit;
    $sum += $value > 9 ? $value - 9 : $value;
  }
  return $sum % 10 == 0;
}

serve({port => 80},
  'POST /payments' => sub {
    my $body = json_body(shift);
    my $card = text_field($body, 'card') =~ s/[ -]//gr;
    my ($amount) = ($body->{amount} // '') =~ /^([1-9][0-9]*)\z/ or refuse(400, '"amount" must be a number of cents');
    refuse(402, 'payment declined: the card number is invalid; try 4242 4242 4242 4242')
      unless $card =~ /^[0-9]{12,19}\z/ && has_valid_check_digit($card);
    refuse(402, sprintf('payment declined: the limit is $%.2f; remove something from the cart', $CENTS_MAX / 100))
      if $amount > $CENTS_MAX;
    return {amount => 0 + $amount, card => substr($card, -4)};
  });
