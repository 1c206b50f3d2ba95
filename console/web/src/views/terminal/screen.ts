import {FitAddon} from '@xterm/addon-fit';
import {Terminal, type ITheme} from '@xterm/xterm';
import {theme} from '../../app/theme';
import {Exec, type Ending, type Target} from './Exec';
import {allowStyles} from './stylePolicy';

const SCROLLBACK_LINES = 5000;
/** A WebSocket cannot be paused, so output is dropped while this much is waiting to be drawn. */
const MAX_PENDING_BYTES = 4 << 20;
const DROPPED = '\r\n[Output was dropped, because it arrived faster than it can be shown.]\r\n';

/** Shows a new shell in the element. Returns the function that closes it. */
export function openScreen(
  element: HTMLElement, target: Target, report: (state: 'open' | Ending) => void,
): () => void {
  const restoreDocument = allowStyles();
  const terminal = new Terminal({
    theme: colors(), fontFamily: token('--mono'), fontSize: 13, lineHeight: 1.15,
    scrollback: SCROLLBACK_LINES, minimumContrastRatio: 4.5,
  });
  const fit = new FitAddon();
  terminal.loadAddon(fit);
  terminal.open(element);
  fit.fit();
  // The browser then moves the focus as usual. Without this, a keyboard could not leave the terminal.
  terminal.attachCustomKeyEventHandler(event => !(event.key === 'Tab' && event.shiftKey));

  const exec: Exec = new Exec(target, {
    opened() {
      exec.resize(terminal.cols, terminal.rows);
      terminal.focus();
      report('open');
    },
    output: boundedWriter(terminal),
    ended(ending) {
      terminal.options.disableStdin = true;
      report(ending);
    },
  });
  terminal.onData(text => exec.write(new TextEncoder().encode(text)));
  terminal.onBinary(text => exec.write(Uint8Array.from(text, character => character.charCodeAt(0))));
  terminal.onResize(({cols, rows}) => exec.resize(cols, rows));
  // Behind another tab, the terminal keeps its size.
  const sizes = new ResizeObserver(() => element.clientWidth > 0 && fit.fit());
  sizes.observe(element);
  const unsubscribe = theme.subscribe(() => terminal.options.theme = colors());
  return () => {
    unsubscribe();
    sizes.disconnect();
    exec.close();
    terminal.dispose();
    restoreDocument();
  };
}

function boundedWriter(terminal: Terminal): (data: Uint8Array) => void {
  let pending = 0;
  let drops = false;
  return data => {
    if (pending > (drops ? MAX_PENDING_BYTES / 2 : MAX_PENDING_BYTES)) {
      if (!drops) {
        terminal.write(DROPPED);
      }
      drops = true;
    } else {
      drops = false;
      pending += data.length;
      terminal.write(data, () => pending -= data.length);
    }
  };
}

function token(name: string): string {
  return getComputedStyle(document.documentElement).getPropertyValue(name).trim();
}

function colors(): ITheme {
  return {
    background: token('--surface'), foreground: token('--text'), cursor: token('--accent'),
    cursorAccent: token('--surface'), selectionBackground: token('--border-strong'),
  };
}
