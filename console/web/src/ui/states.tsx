import type {ComponentChildren, JSX} from 'preact';
import {useEffect, useErrorBoundary} from 'preact/hooks';
import {ApiError, asError} from '../api/http';
import type {Loaded} from '../api/load';
import {Icon} from './Icon';

export type Tone = 'neutral' | 'info' | 'good' | 'warn' | 'bad';

interface Text {
  title?: string;
  children?: ComponentChildren;
}

export function Notice({tone, title, children}: Text & {tone: Tone}): JSX.Element {
  return <div class={`notice ${tone}`} role={tone === 'bad' ? 'alert' : 'status'}>
    <Icon name={tone} />
    <div class="grow">{title && <strong>{title}</strong>}{children}</div>
  </div>;
}

export function Loading(): JSX.Element {
  return <div class="placeholder loading" role="status"><span class="spinner" />Loading…</div>;
}

export function Empty({title, children}: Text): JSX.Element {
  return <div class="placeholder"><strong>{title}</strong>{children && <div>{children}</div>}</div>;
}

export function Failure({error}: {error: Error}): JSX.Element {
  return error instanceof ApiError && error.status === 403
    ? <Notice tone="warn" title="You do not have permission">{error.message}</Notice>
    : <Notice tone="bad">{error.message}</Notice>;
}

/** Shows the loading and error states of a request, and its data once there is any. */
export function Async<T>({of, children}: {of: Loaded<T>; children: (data: T) => ComponentChildren}): JSX.Element {
  const {data, error} = of;
  // The banner already reports a lost connection.
  const isReported = data !== undefined && error instanceof ApiError && error.status === 0;
  return <>
    {error && !isReported && <Failure error={error} />}
    {data === undefined ? !error && <Loading /> : children(data)}
  </>;
}

/** Keeps an object that a view cannot render from breaking the whole console. It tries again when `reset` changes. */
export function Boundary({reset, children}: {reset: string; children: ComponentChildren}): JSX.Element {
  const [error, clear] = useErrorBoundary(cause => reportError(cause)) as [unknown, () => void];
  useEffect(clear, [reset]);
  return error
    ? <Notice tone="bad" title="This page cannot be shown">{asError(error).message}</Notice>
    : <>{children}</>;
}
