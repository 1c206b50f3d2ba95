# JSON, which Debian's perl-base lacks. Strings are UTF-8 bytes; true and false are \1 and \0.
package StandIn::Json;
use strict;
use warnings;
use Exporter 'import';
our @EXPORT = qw(to_json from_json);

my $DEPTH_MAX = 32;
my %ESCAPED = (b => "\b", f => "\f", n => "\n", r => "\r", t => "\t", '"' => '"', '\\' => '\\', '/' => '/');
my %LITERALS = (true => \1, false => \0, null => undef);

sub to_json {
  my ($value) = @_;
  my $type = ref $value;
  return 'null' unless defined $value;
  return $$value ? 'true' : 'false' if $type eq 'SCALAR';
  return '[' . join(',', map { to_json($_) } @$value) . ']' if $type eq 'ARRAY';
  return '{' . join(',', map { quote($_) . ':' . to_json($value->{$_}) } sort keys %$value) . '}' if $type eq 'HASH';
  # With an empty string, "&" yields an empty string if the other operand is a string, and 0 if it is a number.
  no warnings 'numeric';
  return length((my $empty = '') & $value) && $value * 0 == 0 ? 0 + $value : quote($value);
}

sub quote {
  my ($text) = @_;
  return '"' . ($text =~ s/(["\\])/\\$1/gr =~ s/([\x00-\x1f])/sprintf('\\u%04x', ord $1)/ger) . '"';
}

sub from_json {
  local ($_) = @_;
  utf8::decode(my $copy = $_) or die "invalid JSON: not UTF-8\n";
  my $value = value(0);
  /\G\s*\z/gc or invalid();
  return $value;
}

# The remaining functions parse $_ from its current match position.
sub value {
  my ($depth) = @_;
  die "invalid JSON: more than $DEPTH_MAX levels\n" if $depth > $DEPTH_MAX;
  /\G\s+/gc;
  return string() if /\G"/gc;
  return 0 + $1 if /\G(-?(?:0|[1-9][0-9]*)(?:\.[0-9]+)?(?:[eE][-+]?[0-9]+)?)/gc;
  return $LITERALS{$1} if /\G(true|false|null)/gc;
  return [items(']', sub { value($depth + 1) })] if /\G\[/gc;
  /\G\{/gc or invalid();
  return {items('}', sub {
    my $key = /\G\s*"/gc ? string() : invalid();
    return ($key, /\G\s*:/gc ? value($depth + 1) : invalid());
  })};
}

sub items {
  my ($end, $item) = @_;
  my @items;
  return () if /\G\s*\Q$end/gc;
  do { push @items, $item->() } while /\G\s*,/gc;
  /\G\s*\Q$end/gc or invalid();
  return @items;
}

sub string {
  my $text = '';
  until (/\G"/gc) {
    $text .= /\G([^"\\\x00-\x1f]+)/gc ? $1
      : /\G\\(["\\\/bfnrt])/gc ? $ESCAPED{$1}
      : /\G\\u([dD][89abAB][0-9a-fA-F]{2})\\u([dD][c-fC-F][0-9a-fA-F]{2})/gc
        ? encoded(0x10000 + (hex($1) - 0xd800 << 10) + hex($2) - 0xdc00)
      : /\G\\u(?![dD][89a-fA-F])([0-9a-fA-F]{4})/gc ? encoded(hex $1)
      : invalid();
  }
  return $text;
}

sub encoded {
  utf8::encode(my $bytes = chr shift);
  return $bytes;
}

sub invalid { die 'invalid JSON at byte ' . (pos() // 0) . "\n" }

1;
