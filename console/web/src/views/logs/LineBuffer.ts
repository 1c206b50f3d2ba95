import {Shared} from '../../ui/state';
import type {Line} from './line';

export const MAX_LINES = 5000;
const MAX_CHARACTERS = 2_000_000;
/** A span counts as this many characters, because it becomes an element. */
const SPAN_CHARACTERS = 16;
const RENDER_PERIOD = 150;

/** The newest lines of all sources, in the order of their times. */
export class LineBuffer {
  readonly lines = new Shared<Line[]>([]);
  private pending: Line[] = [];
  private pendingCharacters = 0;
  private nextId = 0;
  private timer?: number;

  add(line: Omit<Line, 'id'>): void {
    this.pending.push({...line, id: this.nextId++});
    this.pendingCharacters += sizeOf(line);
    // The timer alone is no bound: in a hidden tab, it may take a minute.
    if (this.pending.length > 2 * MAX_LINES || this.pendingCharacters > 2 * MAX_CHARACTERS) {
      this.pending = newest(this.pending);
      this.pendingCharacters = MAX_CHARACTERS;
    }
    this.timer ??= setTimeout(() => this.flush(), RENDER_PERIOD);
  }

  flush(): void {
    clearTimeout(this.timer);
    this.timer = undefined;
    if (this.pending.length) {
      this.lines.value = newest([...this.lines.value, ...this.pending]);
      this.pending = [];
      this.pendingCharacters = 0;
    }
  }
}

function sizeOf({text, spans}: Omit<Line, 'id'>): number {
  return text.length + spans.length * SPAN_CHARACTERS;
}

function newest(lines: Line[]): Line[] {
  const sorted = lines.toSorted((a, b) => a.time === b.time ? a.id - b.id : a.time < b.time ? -1 : 1).slice(-MAX_LINES);
  let characters = 0;
  return sorted.slice(sorted.findLastIndex(line => (characters += sizeOf(line)) > MAX_CHARACTERS) + 1);
}
