// The responses of /keelson/v1/why/.

/** An object of a built-in kind. The namespace of a node is "". */
export interface Target {
  kind: string;
  namespace: string;
  name: string;
}

export interface Remedy {
  text: string;
  targets: Target[];
}

/** Nodes with the same verdict. The details are those of the first name. */
export interface Group {
  nodes: number;
  names: string[];
  failures: {filter: string; problem: string; detail: string}[];
}

export interface Matrix {
  filters: string[];
  groups: Group[];
  omitted: number;
}

export interface Explanation {
  state: 'BLOCKED' | 'WAITING' | 'FINE';
  headline: string;
  details: string[];
  reasons: {problem: string; message: string; nodes: number}[];
  options: {node: string; remedies: Remedy[]}[];
  matrix: Matrix;
  restricted: boolean;
}

export type StepState = 'SKIPPED' | 'FINE' | 'UNKNOWN' | 'WARNING' | 'BROKEN';

export interface Step {
  title: string;
  state: StepState;
  summary: string;
  items: Remedy[];
  omitted: number;
  remedies: Remedy[];
}

export interface PacketPath {
  state: StepState;
  headline: string;
  steps: Step[];
}
