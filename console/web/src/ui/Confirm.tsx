import type {ComponentChildren, JSX} from 'preact';
import {useId, useLayoutEffect, useRef, useState} from 'preact/hooks';
import {asError} from '../api/http';
import {Failure} from './states';

interface Props {
  title: string;
  /** The label of the button that confirms. */
  verb: string;
  danger?: boolean;
  wide?: boolean;
  disabled?: boolean;
  /** After a success, it stays open to show the result. */
  staysOpen?: boolean;
  /** The dialog closes when this succeeds, and shows the error otherwise. */
  onConfirm: () => Promise<unknown>;
  onClose: () => void;
  children?: ComponentChildren;
}

/** A modal dialog that asks before a change. It is open for as long as it is rendered. */
export function Confirm(props: Props): JSX.Element {
  const {title, verb, danger, wide, disabled, staysOpen, onConfirm, onClose, children} = props;
  const dialog = useRef<HTMLDialogElement>(null);
  const closer = useRef<HTMLButtonElement>(null);
  const heading = useId();
  const [busy, setBusy] = useState(false);
  const [isDone, setDone] = useState(false);
  const [error, setError] = useState<Error>();
  useLayoutEffect(() => dialog.current?.showModal(), []);

  function finish(): void {
    if (staysOpen) {
      setDone(true);
      closer.current?.focus();
    } else {
      dialog.current?.close();
    }
  }

  async function confirm(): Promise<void> {
    setBusy(true);
    setError(undefined);
    await onConfirm().then(finish, (cause: unknown) => setError(asError(cause)));
    setBusy(false);
  }

  return <dialog ref={dialog} class={wide ? 'wide' : ''} aria-labelledby={heading} onClose={onClose}>
    <form class="stack" onSubmit={event => {
      event.preventDefault();
      void confirm();
    }}>
      <h2 id={heading}>{title}</h2>
      {children}
      {error && <Failure error={error} />}
      <footer class="row">
        <button ref={closer} type="button" onClick={() => dialog.current?.close()}>
          {isDone ? 'Close' : 'Cancel'}
        </button>
        {!isDone && <button class={danger ? 'primary danger' : 'primary'} disabled={busy || disabled}>{verb}</button>}
      </footer>
    </form>
  </dialog>;
}
