import {ApiError, asError, backoff, isTransient, lines, pause, send} from '../../api/http';
import {apiPath, core, withQuery} from '../../api/paths';
import {Shared} from '../../ui/state';
import {Cursor} from './Cursor';
import {MAX_LINE_LENGTH, parse, type Origin} from './line';
import {LineBuffer, MAX_LINES} from './LineBuffer';
import type {Source} from './sources';
import type {Style} from './style';

export const MAX_SOURCES = 20;
const FIRST_LINES = 1000;
const POLL_PERIOD = 2000;

/** Over HTTP/1.1, a browser opens six connections, and the page needs the others. Further sources are polled. */
function maxStreams(): number {
  const [page] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  return /^h[23]/.test(page?.nextHopProtocol ?? '') ? MAX_SOURCES : 2;
}

interface Reader {
  source: Source;
  origin: Origin;
  cursor: Cursor;
  /** Set while the log is being read. */
  abort?: AbortController;
  /** The state of the source in which its log was read to the end. */
  finished?: string;
  hasAnswered?: boolean;
  error?: Error;
}

/** Reads the logs of a changing set of containers into one buffer. */
export class LogFeed {
  readonly buffer = new LineBuffer();
  readonly progress = new Shared({isLoading: true, errors: [] as {origin: Origin; error: Error}[]});
  private readers = new Map<string, Reader>();
  private freeStreams = maxStreams();
  private ordinals = 0;

  constructor(private readonly namespace: string | undefined, private readonly previous: boolean) {}

  /** Reads the first MAX_SOURCES of these and no others. Lines that have been read remain. */
  update(sources: Source[]): void {
    const next = new Map<string, Reader>();
    sources.forEach((source, index) => {
      const isWanted = index < MAX_SOURCES;
      const reader = this.readers.get(source.key) ?? (isWanted ? this.newReader(source) : undefined);
      if (reader) {
        next.set(source.key, Object.assign(reader, {source}));
        if (!isWanted) {
          stop(reader);
        } else if (!reader.abort && reader.finished !== source.state) {
          reader.abort = new AbortController();
          void this.follow(reader, reader.abort.signal);
        }
      }
    });
    this.readers.forEach((reader, key) => next.has(key) || stop(reader));
    this.readers = next;
    this.report();
  }

  private newReader(source: Source): Reader {
    const {pod, container} = source;
    return {source, origin: {pod, container, ordinal: this.ordinals++}, cursor: new Cursor()};
  }

  private async follow(reader: Reader, signal: AbortSignal): Promise<void> {
    for (let failures = 0; !signal.aborted;) {
      const {isRunning, state} = reader.source;
      const streams = isRunning && this.freeStreams > 0;
      this.freeStreams -= Number(streams);
      const error = await this.read(reader, streams, signal).then(() => undefined, asError);
      this.freeStreams += Number(streams);
      if (signal.aborted) {
        return;
      }
      this.buffer.flush();
      // A broken stream is resumed silently, and the banner reports an unreachable server.
      this.answered(reader, error instanceof ApiError && error.status !== 0 ? error : undefined);
      if ((error ? !isTransient(error) : !isRunning) && state === reader.source.state) {
        Object.assign(reader, {finished: state, abort: undefined});
        return;
      }
      failures = error ? failures + 1 : 0;
      await pause(error || streams ? backoff(failures + 1) : POLL_PERIOD, signal);
    }
  }

  private async read(reader: Reader, follow: boolean, signal: AbortSignal): Promise<void> {
    const {origin, cursor} = reader;
    const response = await send(withQuery(apiPath(core('pods'), this.namespace, origin.pod, 'log'), {
      container: origin.container, follow, previous: this.previous, timestamps: true,
      tailLines: cursor.time ? MAX_LINES : FIRST_LINES, sinceTime: cursor.time.replace(/\.\d+/, ''),
    }), {signal, accept: '*/*'});
    this.answered(reader, undefined);
    const isNew = cursor.resume();
    let style: Style = {};
    for await (const batch of lines(response, MAX_LINE_LENGTH + 1)) {
      for (const raw of batch) {
        const {time, text, spans, style: next} = parse(raw, style);
        style = next;
        if (!time) {
          throw new ApiError(500, text);
        }
        if (isNew(time)) {
          this.buffer.add({time, text, spans, origin});
        }
      }
    }
  }

  private answered(reader: Reader, error: Error | undefined): void {
    if (!reader.hasAnswered || reader.error !== error) {
      Object.assign(reader, {hasAnswered: true, error});
      this.report();
    }
  }

  private report(): void {
    const readers = [...this.readers.values()];
    this.progress.value = {
      isLoading: readers.some(({abort, hasAnswered}) => abort && !hasAnswered),
      errors: readers.flatMap(({origin, error}) => error ? [{origin, error}] : []),
    };
  }
}

function stop(reader: Reader): void {
  reader.abort?.abort();
  Object.assign(reader, {abort: undefined, error: undefined});
}
