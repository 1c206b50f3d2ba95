# An HTTP server that handles each request in a child process, and blocks in accept while it is idle.
package StandIn::Server;
use strict;
use warnings;
use Exporter 'import';
use POSIX ();
use Socket qw(AI_NUMERICHOST IPPROTO_IPV6 IPPROTO_TCP IPV6_V6ONLY SOCK_STREAM SOL_SOCKET SOMAXCONN SO_REUSEADDR
  TCP_DEFER_ACCEPT getaddrinfo);
use StandIn::Connection;
use StandIn::Http;
use StandIn::Json;
use StandIn::Program;
our @EXPORT = qw(serve text static_files json_body text_field);

my $READ_SECONDS = 5;
my $REQUEST_SECONDS = 30;
my %TYPES = (html => 'text/html', css => 'text/css', js => 'text/javascript');
my %REASONS = (200 => 'OK', 400 => 'Bad Request', 402 => 'Payment Required', 404 => 'Not Found',
  405 => 'Method Not Allowed', 409 => 'Conflict', 411 => 'Length Required', 413 => 'Content Too Large',
  431 => 'Request Header Fields Too Large', 503 => 'Service Unavailable');

# serve({port => 80}, 'GET /carts/(\w+)' => sub { my ($request, $id) = @_; ... }, ...)
# A handler returns a value to be sent as JSON, or the result of text(). It may add lines to $request->{reply_headers}.
sub serve {
  my ($options, %routes) = @_;
  $routes{'GET /health'} = sub { {status => 'OK', pod => pod_name()} };
  my $port = port_flag() // $options->{port};
  my $listener = listen_on($port);
  my %children;
  $SIG{CHLD} = sub { };    # interrupts accept, so that finished children are reaped
  $SIG{TERM} = $SIG{INT} = sub {
    close $listener;
    waitpid($_, 0) for keys %children;
    exit;
  };
  StandIn::Program::announce("listening on port $port");
  while (1) {
    my $is_full = keys %children >= ($options->{concurrency} // 32);
    my $finished = waitpid(-1, $is_full ? 0 : POSIX::WNOHANG);
    delete $children{$finished};
    next if $finished > 0 || $is_full || !accept(my $client, $listener);
    my $child = fork;
    if (!defined $child) {
      log_line("dropped a connection: cannot fork: $!");
    } elsif ($child) {
      $children{$child} = 1;
    } else {
      close $listener;
      @SIG{qw(CHLD TERM INT)} = ('DEFAULT') x 3;
      alarm $REQUEST_SECONDS;
      eval { respond(StandIn::Connection->new($client, 'the client', $READ_SECONDS), \%routes) };
      POSIX::_exit(0);
    }
  }
}

sub port_flag {
  return unless @ARGV;
  my ($port) = "@ARGV" =~ /^--?port[= ]([1-9][0-9]*)\z/;
  return $port if $port && $port < 65536;
  die "invalid arguments \"@ARGV\": the only flag of this stand-in is -port=NUMBER\n";
}

# Listens on $LISTEN_ADDRESS, or else on all addresses of both IP families.
sub listen_on {
  my ($port) = @_;
  for my $host ($ENV{LISTEN_ADDRESS} // ('::', '0.0.0.0')) {
    my ($error, $address) = getaddrinfo($host, $port, {flags => AI_NUMERICHOST, socktype => SOCK_STREAM});
    die "invalid LISTEN_ADDRESS \"$host\": expected an IP address\n" if $error;
    socket(my $listener, $address->{family}, SOCK_STREAM, 0) or next;
    setsockopt($listener, IPPROTO_IPV6, IPV6_V6ONLY, 0) if $host eq '::';
    setsockopt($listener, SOL_SOCKET, SO_REUSEADDR, 1);
    # Browsers open connections before they need them; those must not occupy a child.
    setsockopt($listener, IPPROTO_TCP, TCP_DEFER_ACCEPT, $REQUEST_SECONDS);
    return $listener if bind($listener, $address->{addr}) && listen($listener, SOMAXCONN);
    last;
  }
  die "cannot listen on port $port: $!\n";
}

sub respond {
  my ($connection, $routes) = @_;
  my $line = $connection->read_line;
  my $request = {method => '-', path => '-', reply_headers => []};
  my $result = eval {
    @$request{qw(method path)} = $line =~ m{^([A-Z]+) (/[!->@-~]*)\S* HTTP/1\.[01]\z} ? ($1, $2)
      : refuse(400, 'invalid request line');
    @$request{qw(headers body)} = StandIn::Http::read_message($connection);
    route($request, $routes);
  };
  my ($status, $error) = $@ ? (ref $@ ? $@->{status} : 503, StandIn::Http::message_of($@)) : (200, undef);
  $result = {error => $error} if defined $error;
  $result = text(to_json($result) . "\n", 'application/json') if ref $result ne 'Text';
  my $is_probe = $request->{path} eq '/health' || ($request->{headers}{'user-agent'} // '') =~ /^kube-probe/;
  log_line("$request->{method} $request->{path} $status", $error // ()) unless $is_probe;
  $connection->write_all(join "\r\n", "HTTP/1.1 $status " . ($REASONS{$status} // 'Error'),
    "Content-Type: $result->{type}", 'Content-Length: ' . length $result->{body}, 'Cache-Control: no-store',
    'Connection: close', 'X-Pod: ' . pod_name(), @{$request->{reply_headers}}, '',
    $request->{method} eq 'HEAD' ? '' : $result->{body});
}

sub route {
  my ($request, $routes) = @_;
  my $wanted = $request->{method} eq 'HEAD' ? 'GET' : $request->{method};
  my @allowed;
  for my $route (sort keys %$routes) {
    my ($method, $pattern) = split / /, $route;
    my (undef, @groups) = $request->{path} =~ /^($pattern)\z/ or next;
    return scalar $routes->{$route}->($request, @groups) if $method eq $wanted;
    push @allowed, $method;
  }
  refuse(404, "$request->{path} does not exist") unless @allowed;
  push @{$request->{reply_headers}}, 'Allow: ' . join(', ', @allowed);
  refuse(405, "$request->{path} accepts only " . join(' and ', @allowed));
}

# A response that is not JSON.
sub text {
  my ($body, $type) = @_;
  return bless {body => $body, type => $type // 'text/plain; charset=utf-8'}, 'Text';
}

# The routes for the files of a web page.
sub static_files {
  return map {
    my $file = text(read_file($_), $TYPES{s/.*\.//r} . '; charset=utf-8');
    ('GET /' . ($_ eq 'index.html' ? '(?:index\.html)?' : quotemeta) => sub { $file });
  } @_;
}

sub json_body {
  my ($request) = @_;
  my $body = eval { from_json($request->{body}) };
  return ref $body eq 'HASH' ? $body : refuse(400, StandIn::Http::message_of($@ || 'the body must be a JSON object'));
}

sub text_field {
  my ($object, $name) = @_;
  my $value = $object->{$name} // '';
  refuse(400, "\"$name\" must be a text of 1 to 200 bytes") if ref $value || $value !~ /\S/ || length $value > 200;
  return "$value";
}

1;
