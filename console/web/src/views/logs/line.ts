export interface Origin {
  pod: string;
  container: string;
  /** Tells the sources of a view apart, starting at 0. */
  ordinal: number;
}

export interface Line {
  id: number;
  /** RFC 3339 in UTC with nine decimals, so that text order is time order. */
  time: string;
  text: string;
  origin: Origin;
}

/** Longer lines are cut off. */
export const MAX_LINE_LENGTH = 16_384;

const TIMESTAMP = /^(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d)(?:\.(\d{1,9}))?(Z|[+-]\d\d:\d\d) /;
/* eslint-disable no-control-regex */
const ESCAPE_SEQUENCE = /\x1b(?:\[[0-?]*[ -/]*[@-~]|\][^\x07\x1b]*(?:\x07|\x1b\\)|[ -/]*[0-Z\\^-~])/g;
/** Includes the characters that change the direction of text. */
const CONTROL = /[\x00-\x08\x0a-\x1f\x7f-\x9f\u202a-\u202e\u2066-\u2069]/g;
/* eslint-enable no-control-regex */

/** Splits a line that was requested with timestamps. An error message of the node has no time. */
export function parse(raw: string): {time?: string; text: string} {
  const [prefix = '', seconds, decimals = '', zone] = TIMESTAMP.exec(raw) ?? [];
  const utc = zone === 'Z' ? seconds : seconds && new Date(seconds + zone).toJSON()?.slice(0, 19);
  const text = raw.slice(prefix.length, MAX_LINE_LENGTH)
    .replace(ESCAPE_SEQUENCE, '').replace(/\r+$/, '').replace(CONTROL, '\ufffd');
  return {
    time: utc && `${utc}.${decimals.padEnd(9, '0')}Z`,
    text: raw.length > MAX_LINE_LENGTH ? `${text} [line truncated]` : text,
  };
}
