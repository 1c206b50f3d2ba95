/** How far a log has been read. The API resumes only at a whole second, so it repeats lines. */
export class Cursor {
  /** The time of the newest line, or "". */
  time = '';
  /** How many lines have exactly that time. */
  private count = 0;

  /** For one response: returns a function that is called with the time of each line, and tells whether it is new. */
  resume(): (time: string) => boolean {
    const start = this.time;
    let repeats = this.count;
    return time => {
      if (time < start || (time === start && repeats-- > 0)) {
        return false;
      }
      if (time >= this.time) {
        this.count = time === this.time ? this.count + 1 : 1;
        this.time = time;
      }
      return true;
    };
  }
}
