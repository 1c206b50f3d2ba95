import type {JSX} from 'preact';

interface Props {
  /** As it is shown. */
  path: string;
  /** The label of the link to the empty path. */
  root: string;
  href: (path: string) => string;
}

/** A link to each folder of a path. */
export function Breadcrumbs({path, root, href}: Props): JSX.Element {
  const parts = path.match(/[^/]*\/|[^/]+/g) ?? [];
  return <nav class="store-path" aria-label="Path">
    <a href={href('')}>{root}</a>
    {parts.map((part, index) => <a key={index} class="mono" href={href(parts.slice(0, index + 1).join(''))}>{part}</a>)}
  </nav>;
}
