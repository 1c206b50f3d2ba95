import './editor.css';
import {lazy} from '../ui/lazy';
import type {CodeEditorProps} from './props';

/** A text editor whose code is loaded on demand. Tab moves the focus; Ctrl+] and Ctrl+[ indent. */
export const CodeEditor = lazy<CodeEditorProps>(() => import('./CodeMirror'));
