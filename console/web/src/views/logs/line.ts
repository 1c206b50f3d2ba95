import {classesOf, restyled, type Style} from './style';

export interface Origin {
  pod: string;
  container: string;
  /** Tells the sources of a view apart, starting at 0. */
  ordinal: number;
}

/** A part of a line's text in one style. It reaches to the start of the next. */
export interface Span {
  start: number;
  classes: string;
}

export interface Line {
  id: number;
  /** RFC 3339 in UTC with nine decimals, so that text order is time order. */
  time: string;
  /** Without escape sequences. */
  text: string;
  /** The text before the first is plain. */
  spans: Span[];
  origin: Origin;
}

/** Longer lines are cut off. */
export const MAX_LINE_LENGTH = 16_384;
/** The rest of a line with more changes of style is plain. */
const MAX_SPANS = 200;

const TIMESTAMP = /^(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d)(?:\.(\d{1,9}))?(Z|[+-]\d\d:\d\d) /;
/* eslint-disable no-control-regex */
/** A control sequence, a control string such as a title, or a short escape. The line may end within it. */
const ESCAPE_SEQUENCE = /(\x1b(?:\[[0-?]*[ -/]*(?:[@-~]|$)|[\]PX^_][^\x07\x1b]*(?:\x07|\x1b\\|$)|[ -/]*[0-Z\\^-~]))/;
const SGR = /^\x1b\[([\d;:]*)m$/;
/** Includes the characters that change the direction of text. */
const CONTROL = /[\x00-\x08\x0a-\x1f\x7f-\x9f\u202a-\u202e\u2066-\u2069]/g;
/* eslint-enable no-control-regex */

interface Styled extends Pick<Line, 'text' | 'spans'> {
  /** The style in which the next line starts. */
  style: Style;
}

/** Splits a line that was requested with timestamps. An error message of the node has no time. */
export function parse(raw: string, style: Style): Styled & {time?: string} {
  const [prefix = '', seconds, decimals = '', zone] = TIMESTAMP.exec(raw) ?? [];
  const utc = zone === 'Z' ? seconds : seconds && new Date(seconds + zone).toJSON()?.slice(0, 19);
  const time = utc && `${utc}.${decimals.padEnd(9, '0')}Z`;
  const line = {time, ...styled(raw.slice(prefix.length, MAX_LINE_LENGTH), style)};
  // The part that is cut off has probably reset the style.
  return raw.length > MAX_LINE_LENGTH ? {...line, text: `${line.text} [line truncated]`, style: {}} : line;
}

function styled(raw: string, style: Style): Styled {
  let text = '';
  const spans: Span[] = [];
  // Text and sequences alternate.
  for (const [index, part] of raw.split(ESCAPE_SEQUENCE).entries()) {
    if (index % 2 === 1) {
      const parameters = SGR.exec(part)?.[1];
      style = parameters === undefined ? style : restyled(style, parameters);
    } else if (part) {
      const classes = spans.length < MAX_SPANS ? classesOf(style) : '';
      if (classes !== (spans.at(-1)?.classes ?? '')) {
        spans.push({start: text.length, classes});
      }
      text += part;
    }
  }
  return {text: text.replace(/\r+$/, '').replace(CONTROL, '\ufffd'), spans, style};
}
