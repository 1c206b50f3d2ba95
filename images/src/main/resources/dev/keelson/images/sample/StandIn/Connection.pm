# A TCP connection with a read buffer and a timeout. Every failure dies with a message that names the peer.
package StandIn::Connection;
use strict;
use warnings;
use Socket qw(SOCK_STREAM SOL_SOCKET SO_RCVTIMEO SO_SNDTIMEO getaddrinfo);

my $LINE_BYTES_MAX = 8192;

sub new {
  my ($class, $socket, $peer, $seconds) = @_;
  setsockopt($socket, SOL_SOCKET, $_, pack('l!l!', $seconds, 0)) for SO_RCVTIMEO, SO_SNDTIMEO;
  return bless {socket => $socket, peer => $peer, buffer => ''}, $class;
}

# Connects to HOST:PORT. The name is resolved each time, because a Service may be created after its clients.
sub dial {
  my ($class, $peer, $seconds) = @_;
  my ($host, $port) = $peer =~ /^(.+):([0-9]+)$/ or die "invalid address \"$peer\": expected HOST:PORT\n";
  my ($error, @addresses) = getaddrinfo($host, $port, {socktype => SOCK_STREAM});
  for my $address (@addresses) {
    if (socket(my $socket, $address->{family}, SOCK_STREAM, 0)) {
      my $connection = $class->new($socket, $peer, $seconds);
      return $connection if connect($socket, $address->{addr});
    }
    $error = cause();
  }
  die "cannot connect to $peer: $error\n";
}

sub cause { return $!{EAGAIN} || $!{EINPROGRESS} ? 'timed out' : "$!" }

sub write_all {
  my ($self, $bytes) = @_;
  local $SIG{PIPE} = 'IGNORE';
  while (length $bytes) {
    my $written = syswrite($self->{socket}, $bytes) // die "cannot write to $self->{peer}: " . cause() . "\n";
    substr($bytes, 0, $written, '');
  }
}

# Returns the next line without its line ending.
sub read_line {
  my ($self) = @_;
  while (index($self->{buffer}, "\n") < 0) {
    die "$self->{peer} sent a line of more than $LINE_BYTES_MAX bytes\n" if length $self->{buffer} > $LINE_BYTES_MAX;
    $self->fill;
  }
  return $self->read_bytes(index($self->{buffer}, "\n") + 1) =~ s/\r?\n\z//r;
}

sub read_bytes {
  my ($self, $count) = @_;
  $self->fill while length $self->{buffer} < $count;
  return substr($self->{buffer}, 0, $count, '');
}

sub fill {
  my ($self) = @_;
  my $count = sysread($self->{socket}, $self->{buffer}, 16384, length $self->{buffer});
  die "cannot read from $self->{peer}: " . (defined $count ? 'connection closed' : cause()) . "\n" unless $count;
}

1;
