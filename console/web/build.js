// Bundles src/ into the directory given as the argument: index.html, assets/*.gz, and the bundled packages' licenses.
import {build} from 'esbuild';
import {existsSync, mkdirSync, readFileSync, readdirSync, rmSync, statSync, writeFileSync} from 'node:fs';
import {basename, dirname, join} from 'node:path';
import {gzipSync} from 'node:zlib';

const ASSETS = '/ui/assets';
const MAIN = 'src/main.tsx';
const out = process.argv[2];

const {outputFiles, metafile} = await build({
  entryPoints: [MAIN, 'src/icon.svg'],
  outdir: 'assets',
  entryNames: '[name]-[hash]',
  loader: {'.svg': 'copy'},
  bundle: true,
  splitting: true,
  minify: true,
  format: 'esm',
  target: 'es2022',
  preserveSymlinks: true,
  metafile: true,
  write: false,
  logLevel: 'warning',
});

const outputs = Object.entries(metafile.outputs);
const [script, main] = outputs.find(([, output]) => output.entryPoint === MAIN);
const icon = outputs.find(([path]) => path.endsWith('.svg'))[0];
const url = path => `${ASSETS}/${basename(path)}`;

const files = new Map();
// The main style sheet includes the styles of all views, so theirs are never requested.
for (const file of outputFiles.filter(({path}) => !path.endsWith('.css') || path.endsWith(main.cssBundle))) {
  files.set(join(out, 'assets', `${basename(file.path)}.gz`), gzipSync(file.contents, {level: 9}));
}

const preloads = main.imports.filter(({kind}) => kind === 'import-statement')
  .map(({path}) => `<link rel="modulepreload" href="${url(path)}">`);
const page = readFileSync('src/index.html', 'utf8').replace('<!-- assets -->', [
  `<link rel="icon" href="${url(icon)}">`,
  `<link rel="stylesheet" href="${url(main.cssBundle)}">`,
  ...preloads,
  `<script type="module" src="${url(script)}"></script>`,
].join('\n'));
files.set(join(out, 'index.html'), new TextEncoder().encode(page));

const packages = Object.keys(metafile.inputs).map(path => /^node_modules\/((@[^/]+\/)?[^/]+)/.exec(path)?.[1]);
for (const name of new Set(packages.filter(Boolean))) {
  const license = readdirSync(join('node_modules', name)).find(file => /^licen[sc]e/i.test(file));
  if (!license) {
    throw new Error(`the bundled package ${name} has no license file`);
  }
  files.set(join(out, 'licenses', name, 'LICENSE'), readFileSync(join('node_modules', name, license)));
}

// Newer files would make Maven compile all modules that depend on the console, so an unchanged bundle is left alone.
const list = path => statSync(path).isFile() ? [path] : readdirSync(path).flatMap(name => list(join(path, name)));
const old = existsSync(out) ? list(out) : [];
if (old.length !== files.size || !old.every(path => files.has(path) && readFileSync(path).equals(files.get(path)))) {
  rmSync(out, {recursive: true, force: true});
  for (const [path, content] of files) {
    mkdirSync(dirname(path), {recursive: true});
    writeFileSync(path, content);
  }
}
