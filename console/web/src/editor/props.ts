export interface CodeEditorProps {
  value: string;
  /** The name that screen readers announce. */
  label: string;
  /** Without it, the text is read-only. */
  onChange?: (value: string) => void;
  readOnly?: boolean;
  /** YAML by default, which also suits JSON. */
  language?: 'yaml' | 'text';
  /** Numbers of lines to mark, from 1. Each new array marks them anew, and scrolls to the first. */
  rejected?: number[];
  /** Called on Ctrl+Enter. */
  onSubmit?: () => void;
}
