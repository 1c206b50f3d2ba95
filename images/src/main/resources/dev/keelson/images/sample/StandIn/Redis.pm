# A Redis client that opens one connection for each call.
package StandIn::Redis;
use strict;
use warnings;
use Exporter 'import';
use StandIn::Connection;
our @EXPORT = qw(redis transaction);

my $TIMEOUT_SECONDS = 3;

# redis('HOST:PORT', 'GET', 'key') returns a string, a number, an array reference or undef.
sub redis {
  my ($address, @command) = @_;
  return pipeline($address, $TIMEOUT_SECONDS, \@command);
}

# Runs several commands atomically, and returns the list of their replies.
sub transaction {
  my ($address, @commands) = @_;
  return @{pipeline($address, $TIMEOUT_SECONDS, ['MULTI'], @commands, ['EXEC'])};
}

# Returns the reply to the last command.
sub pipeline {
  my ($address, $seconds, @commands) = @_;
  my $connection = StandIn::Connection->dial($address, $seconds);
  $connection->write_all(join '', map { ('*' . @$_ . "\r\n", map { '$' . length() . "\r\n$_\r\n" } @$_) } @commands);
  my @replies = map { reply($connection, $address) } @commands;
  return $replies[-1];
}

sub reply {
  my ($connection, $address) = @_;
  my ($type, $text) = $connection->read_line =~ /^([-+:\$*])(.*)/ or die "$address is not a Redis server\n";
  die "$address rejected a command: $text\n" if $type eq '-';
  return $type eq '+' ? $text
    : $type eq ':' ? 0 + $text
    : $text < 0 ? undef
    : $type eq '$' ? substr($connection->read_bytes($text + 2), 0, $text)
    : [map { reply($connection, $address) } 1 .. $text];
}

1;
