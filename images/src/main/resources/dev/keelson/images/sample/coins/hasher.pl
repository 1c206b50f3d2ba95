#!/usr/bin/perl -I/usr/share/stand-in
# Responds with the SHA-256 of the request's body. The pause stands for expensive work without using the CPU.
use strict;
use warnings;
use StandIn::Program;
use StandIn::Server;

sub sha256 {
  my ($bytes) = @_;
  pipe(my $reader, my $writer) or die "cannot create a pipe: $!\n";
  my $child = open(my $output, '-|') // die "cannot fork: $!\n";
  if (!$child) {
    open(STDIN, '<&', $reader) and exec 'sha256sum';
    POSIX::_exit(127);
  }
  close $reader;
  print $writer $bytes;
  close $writer;
  return (<$output> // '') =~ /^([0-9a-f]{64})/ ? $1 : die "sha256sum failed\n";
}

serve({port => 80},
  'GET /' => sub { text('hasher (stand-in) on ' . pod_name() . ": POST / returns the SHA-256 of the body\n") },
  'POST /' => sub {
    my ($request) = @_;
    pause(0.1);
    return text(sha256($request->{body}));
  });
