# HTTP messages with a Content-Length, and a client for the services of these applications.
package StandIn::Http;
use strict;
use warnings;
use Exporter 'import';
use StandIn::Connection;
use StandIn::Json;
our @EXPORT = qw(fetch call refuse);

my $HEADERS_MAX = 100;
my $BODY_BYTES_MAX = 1 << 20;
my $TIMEOUT_SECONDS = 10;

# Ends the handling of a request with this status. Any other exception becomes a 503.
sub refuse {
  my ($status, $message) = @_;
  die {status => $status, message => $message};
}

sub message_of {
  my ($error) = @_;
  return ref $error ? $error->{message} : $error =~ s/\n\z//r;
}

# Reads what follows the first line of a message. Header names are returned in lowercase.
sub read_message {
  my ($connection) = @_;
  my (%headers, $count);
  while (length(my $line = $connection->read_line)) {
    refuse(431, "more than $HEADERS_MAX headers") if ++$count > $HEADERS_MAX;
    my ($name, $value) = $line =~ /^([\w-]+):\s*(.*)/ or refuse(400, 'invalid header line');
    $headers{lc $name} = $value =~ s/\s+\z//r;
  }
  refuse(411, 'Transfer-Encoding is not supported: send a Content-Length') if $headers{'transfer-encoding'};
  my $length = $headers{'content-length'} // 0;
  refuse(400, 'invalid Content-Length') if $length !~ /^[0-9]+\z/;
  refuse(413, "the body has more than $BODY_BYTES_MAX bytes") if $length > $BODY_BYTES_MAX;
  $connection->write_all("HTTP/1.1 100 Continue\r\n\r\n") if lc($headers{expect} // '') eq '100-continue';
  return (\%headers, $connection->read_bytes($length));
}

# fetch(GET => 'rng/32') returns the body from port 80 of a Service, and the name of the pod that responded.
# An error response is raised with its status and message, so that it reaches the original client.
sub fetch {
  my ($method, $url, $body) = @_;
  my ($host, $path) = $url =~ m{^([^/]+)(/.*)};
  $body //= '';
  my $connection = StandIn::Connection->dial("$host:80", $TIMEOUT_SECONDS);
  $connection->write_all("$method $path HTTP/1.0\r\nHost: $host\r\nContent-Length: " . length($body) . "\r\n\r\n$body");
  my ($status) = $connection->read_line =~ m{^HTTP/1\.[01] ([0-9]{3})} or die "$host is not an HTTP server\n";
  my ($headers, $response) = read_message($connection);
  refuse($status, eval { from_json($response)->{error} } // "$host responded with status $status") if $status >= 300;
  return wantarray ? ($response, $headers->{'x-pod'}) : $response;
}

# Like fetch, with JSON in both directions.
sub call {
  my ($method, $url, $value) = @_;
  my ($response, $pod) = fetch($method, $url, defined $value ? to_json($value) : '');
  return wantarray ? (from_json($response), $pod) : from_json($response);
}

1;
