# What all programs share: their log, their identity, and background loops.
package StandIn::Program;
use strict;
use warnings;
use Exporter 'import';
use POSIX ();
use StandIn::Http ();
our @EXPORT = qw(log_line pod_name pause random_bytes random_id read_file);

$| = 1;

sub log_line { print POSIX::strftime('%H:%M:%S ', gmtime) . "@_\n" }

sub name { return $0 =~ s{.*/}{}r }

sub pod_name { return (POSIX::uname())[1] }

sub announce { log_line(name() . " is Keelson's stand-in for the tutorial's program; @_") }

sub pause { select(undef, undef, undef, shift) } ## no critic (ProhibitSleepViaSelect) - no Time::HiRes

sub random_bytes {
  my ($count) = @_;
  open(my $source, '<', '/dev/urandom') or die "cannot open /dev/urandom: $!\n";
  read($source, my $bytes, $count) == $count or die "cannot read /dev/urandom: $!\n";
  return $bytes;
}

sub random_id { return unpack('H*', random_bytes(shift)) }

# Reads a file that was installed with the program.
sub read_file {
  my $path = '/usr/share/app/' . shift;
  open(my $file, '<', $path) or die "cannot open $path: $!\n";
  local $/;
  return scalar <$file>;
}

# Repeats a task until the program is stopped. It survives failures, because pods start in any order.
sub repeat {
  my ($task) = @_;
  # The first process of a container receives only those signals that it handles.
  $SIG{TERM} = $SIG{INT} = sub { exit };
  while (1) {
    next if eval { $task->(); 1 };
    log_line(StandIn::Http::message_of($@) . '; retrying in 2 s');
    pause(2);
  }
}

1;
