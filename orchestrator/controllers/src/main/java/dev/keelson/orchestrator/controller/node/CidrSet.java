package dev.keelson.orchestrator.controller.node;

import dev.keelson.orchestrator.value.IpNumber;
import java.math.BigInteger;
import java.util.BitSet;
import java.util.OptionalInt;

/**
 * Divides an IP range into equal subnets, and tracks which are allocated. Only the single worker of
 * {@link NodeIpamController} uses it.
 */
final class CidrSet {
  private final IpNumber base;
  private final int subnetPrefixLength;
  private final int subnetCount;
  private final BitSet taken = new BitSet();
  private final BitSet reserved = new BitSet();
  private int next;

  /**
   * Creates a set in which all subnets are free.
   *
   * @param range a CIDR such as {@code 10.244.0.0/16}
   * @param subnetPrefixLength the prefix length of each subnet, such as 24
   */
  CidrSet(String range, int subnetPrefixLength) {
    int slash = range.indexOf('/');
    int length = slash < 0 ? -1 : Integer.parseInt(range.substring(slash + 1));
    if (length < 0 || length > subnetPrefixLength) {
      throw new IllegalArgumentException(range + " cannot be divided into node CIDRs of size /" + subnetPrefixLength);
    }
    this.base = IpNumber.of(range.substring(0, slash)).network(length);
    this.subnetPrefixLength = subnetPrefixLength;
    this.subnetCount = 1 << Math.min(30, subnetPrefixLength - length);
  }

  boolean isIpv6() {
    return base.isV6();
  }

  /** Allocates the next free subnet round-robin, so that a released subnet is not reused at once. */
  OptionalInt allocateNext() {
    int free = taken.nextClearBit(next);
    if (free >= subnetCount) {
      free = taken.nextClearBit(0);
    }
    if (free >= subnetCount) {
      return OptionalInt.empty();
    }
    taken.set(free);
    next = free + 1;
    return OptionalInt.of(free);
  }

  /** Marks all subnets that overlap with a range as allocated. */
  void occupy(String cidr) {
    mark(cidr, true);
  }

  void release(String cidr) {
    mark(cidr, false);
    taken.or(reserved);
  }

  /**
   * Excludes the subnets that overlap with a range, unless that would leave none. Called before any allocation.
   *
   * @return whether the range was excluded
   */
  boolean reserve(String cidr) {
    occupy(cidr);
    if (taken.nextClearBit(0) >= subnetCount) {
      release(cidr);
      return false;
    }
    reserved.or(taken);
    return true;
  }

  String cidrOf(int index) {
    var start = base.number().add(BigInteger.valueOf(index).shiftLeft(base.bits() - subnetPrefixLength));
    return new IpNumber(base.bits(), start) + "/" + subnetPrefixLength;
  }

  private void mark(String cidr, boolean isTaken) {
    int slash = cidr.indexOf('/');
    var address = IpNumber.of(slash < 0 ? cidr : cidr.substring(0, slash));
    if (address.bits() != base.bits()) {
      return;
    }
    int length = slash < 0 ? address.bits() : Integer.parseInt(cidr.substring(slash + 1));
    var start = address.network(length).number().subtract(base.number());
    var last = start.add(BigInteger.ONE.shiftLeft(address.bits() - length)).subtract(BigInteger.ONE);
    taken.set(subnetIndex(start), subnetIndex(last.add(BigInteger.ONE.shiftLeft(base.bits() - subnetPrefixLength))),
        isTaken);
  }

  /** Returns the index of the subnet at an offset from the base address, clamped to the range. */
  private int subnetIndex(BigInteger offset) {
    return offset.shiftRight(base.bits() - subnetPrefixLength).max(BigInteger.ZERO).min(BigInteger.valueOf(subnetCount))
        .intValue();
  }
}
