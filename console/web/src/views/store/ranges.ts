import {escapeKey, type Bytes} from './bytes';

/** The keys from `from` up to, but without, `to`. Without `to`, the range has no end. */
export interface Range {
  from: Bytes;
  to?: Bytes;
}

export function single(key: Bytes): Range {
  return {from: key, to: `${key}\0`};
}

export function withPrefix(prefix: Bytes): Range {
  const stem = prefix.replace(/\xff+$/, '');
  const next = String.fromCharCode(stem.charCodeAt(stem.length - 1) + 1);
  return {from: prefix, to: stem ? stem.slice(0, -1) + next : undefined};
}

export function contains(ranges: Range[], key: Bytes): boolean {
  return ranges.some(({from, to}) => from <= key && (to === undefined || key < to));
}

/** The parts of the ranges that are within `limit`. */
export function intersect(ranges: Range[], limit: Range): Range[] {
  return ranges.map(({from, to}) => ({
    from: from > limit.from ? from : limit.from,
    to: to === undefined || (limit.to !== undefined && limit.to < to) ? limit.to : to,
  })).filter(({from, to}) => to === undefined || from < to);
}

/** In etcd's requests, a zero byte stands for the first key and for "no end". */
export function toRequest({from, to}: Range): {key: string; range_end: string} {
  return {key: btoa(from || '\0'), range_end: btoa(to ?? '\0')};
}

export function describe({from, to}: Range): string {
  if (to === undefined) {
    return from <= '\0' ? 'all keys' : `from ${escapeKey(from)}`;
  }
  if (to === single(from).to) {
    return escapeKey(from);
  }
  return to === withPrefix(from).to ? `${escapeKey(from)}*` : `${escapeKey(from)} to ${escapeKey(to)}`;
}
