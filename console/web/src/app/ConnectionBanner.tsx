import type {JSX} from 'preact';
import {useLoad} from '../api/load';
import {checkSession, useSession} from '../api/session';
import {Notice} from '../ui/states';

/** Shown while the server is unreachable. The first response removes it. */
export function ConnectionBanner(): JSX.Element {
  useLoad(checkSession, []);
  const others = (useSession().servers ?? []).map(url => new URL(url)).filter(url => url.origin !== location.origin);
  return <Notice tone="warn" title="The connection to the server is lost. Reconnecting…">
    What you see may be out of date.
    {others.length > 0 && <> You can also open this page on another server: {others.map(url =>
      <span key={url.host}><a href={url.origin + location.pathname + location.search}>{url.host}</a> </span>)}</>}
  </Notice>;
}
