#!/usr/bin/perl
# Uses CPUs and memory, with the flags and the log lines of vish/stress.
use strict;
use warnings;
use POSIX ();

my %flags = (cpus => '0', 'mem-total' => '0', 'mem-alloc-size' => '4Ki', 'mem-alloc-sleep' => '1ms');
my %BYTES = ('' => 1, k => 1e3, M => 1e6, G => 1e9, T => 1e12, Ki => 2**10, Mi => 2**20, Gi => 2**30, Ti => 2**40);
my %SECONDS = (ns => 1e-9, us => 1e-6, ms => 1e-3, s => 1, m => 60, h => 3600);
my $NUMBER = qr/[0-9]+\.?[0-9]*|\.[0-9]+/;
# perl-base has no clock with fractions of a second, so the log uses the system call directly.
my %GETTIMEOFDAY = (x86_64 => 96, aarch64 => 169, riscv64 => 169);

sub usage {
  print STDERR map({ "$_\n" } @_), <<'END';
Keelson's stand-in for vish/stress. Flags:
  -cpus NUMBER               CPUs to keep busy (default 0)
  -mem-total SIZE            memory to allocate, for example 950Mi (default 0)
  -mem-alloc-size SIZE       size of each allocation (default 4Ki)
  -mem-alloc-sleep DURATION  pause after each allocation (default 1ms)
END
  exit(@_ ? 2 : 0);
}

sub parse_flags {
  while (defined(my $argument = shift @ARGV)) {
    next if $argument =~ /^--?logtostderr(?:=true)?\z/;    # the log always goes there
    usage() if $argument =~ /^--?h(?:elp)?\z/;
    my ($name, $value) = $argument =~ /^--?([\w-]+)(?:=(.*))?\z/s;
    usage("unknown flag: $argument") unless defined $name && exists $flags{$name};
    $flags{$name} = $value // shift @ARGV // usage("flag needs an argument: -$name");
  }
}

sub invalid { usage("invalid value \"$flags{$_[0]}\" for flag -$_[0]") }

sub bytes_of {
  my ($flag) = @_;
  my ($number, $unit) = $flags{$flag} =~ /^($NUMBER)([a-zA-Z]*)\z/;
  return defined $unit && $BYTES{$unit} ? POSIX::ceil($number * $BYTES{$unit}) : invalid($flag);
}

sub seconds_of {
  my ($flag) = @_;
  my ($rest, $seconds) = ($flags{$flag}, 0);
  return 0 if $rest eq '0';
  do { $seconds += $rest =~ s/^($NUMBER)(ns|us|ms|s|m|h)// ? $1 * $SECONDS{$2} : invalid($flag) } while length $rest;
  return $seconds;
}

# The tutorial shows these lines with the original's source positions.
sub log_line {
  my ($position, $message) = @_;
  my $now = pack('l!l!', time, 0);
  my $call = $GETTIMEOFDAY{(POSIX::uname())[4]};
  syscall($call, $now, 0) if $call;
  my ($seconds, $microseconds) = unpack('l!l!', $now);
  print STDERR sprintf("I%s.%06d %7d main.go:%d] %s\n",
    POSIX::strftime('%m%d %H:%M:%S', gmtime $seconds), $microseconds, $$, $position, $message);
}

parse_flags();
invalid('cpus') if $flags{cpus} !~ /^[0-9]{1,4}\z/;
my $remaining = bytes_of('mem-total');
my $step = bytes_of('mem-alloc-size') || invalid('mem-alloc-size');
my $pause = seconds_of('mem-alloc-sleep');

my (@burners, @chunks);
# The first process of a container receives only those signals that it handles.
$SIG{TERM} = $SIG{INT} = sub {
  kill KILL => @burners;
  POSIX::_exit(0);
};
log_line(26, "Allocating \"$flags{'mem-total'}\" memory, in \"$flags{'mem-alloc-size'}\" chunks,"
  . " with a $flags{'mem-alloc-sleep'} sleep between allocations");
for (1 .. $flags{cpus}) {
  log_line(39, 'Spawning a thread to consume CPU');
  push @burners, fork // die "cannot fork: $!\n";
  next if $burners[-1];
  @SIG{qw(TERM INT)} = ('DEFAULT') x 2;
  1 while 1;
}
while ($remaining > 0) {
  # Filled in place, so that every page is resident and no temporary copy exists.
  push @chunks, 'x';
  $chunks[-1] x= $step < $remaining ? $step : $remaining;
  $remaining -= $step;
  select(undef, undef, undef, $pause); ## no critic (ProhibitSleepViaSelect) - perl-base has no Time::HiRes
}
log_line(29, "Allocated \"$flags{'mem-total'}\" memory");
sleep while 1;
