import { type Actor, Future, type Machine, type Process, Signal, type Task } from '../../engine/index.ts';
import { Leave } from '../shell/leave.ts';
import { parseScript } from '../shell/parser.ts';
import { Shell } from '../shell/shell.ts';
import type { Input } from '../shell/streams.ts';
import { SyntaxProblem } from '../shell/syntax.ts';
import type { Tool } from '../tools/call.ts';
import { HOME, type Home } from './home.ts';
import { htpasswd } from './htpasswd.ts';
import { MachineDisk } from './machine-place.ts';
import { kustomize, sudo } from './lab-tools.ts';
import { toolsOf } from './own-tools.ts';
import { type TerminalPlace, type TerminalFiles, TerminalWorld } from './terminal-world.ts';

interface OpenEditor {
  readonly edit: number;
  /** The file's name as it was typed. Absent for `kubectl edit`. */
  readonly file?: string;
  readonly isVi?: boolean;
}

/** Receives the terminal's output, in virtual time order. */
export interface TerminalListener {
  stdout(text: string): void;
  stderr(text: string): void;
  /** Called when the shell is ready for the next line. */
  prompt(text: string): void;
  /** Called when a command has ended, before the prompt. What it prints still belongs to that command. */
  ended?(): void;
  clear(): void;
  /** Called again with the same `edit` after each save that leaves the editor open. */
  editor(text: string, editor: OpenEditor): void;
  editorClosed(edit: number): void;
}

export interface TerminalOptions {
  /** The actor that runs the terminal's programs. */
  readonly actor: Actor;
  readonly home: Home;
  /** Programs in addition to the standard tools. */
  readonly tools: (terminal: Terminal) => readonly (readonly [string, Tool])[];
  readonly listener: TerminalListener;
}

/** The file behind an open editor. `write` returns the reason if it fails. */
interface EditedFile {
  readonly name: string;
  write(text: string): string | undefined;
}

interface Editing {
  readonly opened: string;
  readonly editor: OpenEditor;
  readonly saved: Future<string | undefined>;
  readonly file: EditedFile | undefined;
  /** The last text that was saved while the editor stayed open. */
  written?: string;
}

export const NOT_EDITING = 'nothing is being edited';

const LAB_TOOL = /^(sudo|kustomize|htpasswd|helm|kind)$/;
const INTERRUPT = '\u0003';
const END = '\u0004';
/** Ctrl-\ ends the foreground command even if it handles Ctrl-C. */
const QUIT = '\u001c';
const INTERRUPTED = 130;
const CONTINUED = '> ';
/** The maximum number of typed lines that can wait to be read. */
const MAX_TYPED = 1_000;
const MAX_HISTORY = 1_000;

/** The messages for the end of an ssh session. `%` is replaced by the hostname. */
const LOGGED_OUT = 'logout\nConnection to % closed.\n';
const LOST = 'Connection to % closed by remote host.\n';

const users: TerminalPlace = { hostname: 'users', user: 'you', home: HOME };

const environmentOf = ({ user, home }: TerminalPlace) => ({
  HOME: home,
  USER: user,
  PATH: '/usr/local/bin:/usr/bin:/bin',
  ...(user === 'root' ? {} : { KUBECONFIG: `${home}/.kube/config` }),
  EDITOR: 'vi',
});

/**
 * A terminal with a shell. Input goes to the foreground command, or to the shell if there is none. Differs: reading and
 * writing files takes no time, and files have no links or enforced modes (docs/TERMINAL.md).
 */
export class Terminal {
  readonly home: Home;
  readonly history: string[] = [];
  /** If set, it's called on Ctrl-C instead of ending the foreground command. */
  onInterrupt: (() => void) | undefined;
  private shell: Shell;
  /** The shells from which ssh led to the current one. */
  private readonly before: Shell[] = [];
  private readonly own: ReadonlyMap<string, Tool>;
  private readonly listener: TerminalListener;
  private readonly actor: Actor;
  /** Lines that were typed but not read yet. An undefined line means end of input. */
  private typed: { readonly line: string | undefined; readonly commands: readonly number[] }[] = [];
  private readonly signal = new Signal();
  private job: Task | undefined;
  /** The text of an incomplete command. */
  private begun = '';
  /** The logged commands that its lines came from. */
  private begunBy: readonly number[] = [];
  private edits = 0;
  private editing: Editing | undefined;
  /** Callbacks that get the exit code when the shell is ready for the next line. */
  private waiting: ((code: number) => void)[] = [];

  constructor({ actor, home, tools, listener }: TerminalOptions) {
    this.actor = actor;
    this.listener = listener;
    this.home = home;
    const all = [...toolsOf(this), ...Object.entries({ sudo, kustomize, htpasswd }), ...tools(this)];
    this.own = new Map(all.filter(([name]) => !(actor.engine.leniency.lacksLabTools && LAB_TOOL.test(name))));
    this.shell = this.freshShell();
  }

  private get world(): TerminalWorld {
    return this.shell.world as TerminalWorld;
  }

  /** The programs of the current machine. */
  get tools(): ReadonlyMap<string, Tool> {
    return this.world.tools;
  }

  /** The files of the current machine. */
  get files(): TerminalFiles {
    return this.world.files;
  }

  /** A variable of the current shell. */
  variable(name: string): string | undefined {
    return this.shell.variables.get(name);
  }

  /** Creates a root shell on another machine. */
  shellOn(machine: Machine, tools: readonly (readonly [string, Tool])[], files?: MachineDisk): Shell {
    const { engine } = this.actor;
    const place = { hostname: machine.name, user: 'root', home: '/root' };
    const disk = files ?? new MachineDisk(machine, () => engine.nowUs);
    return this.freshShell(place, disk, new Map([...toolsOf(this), ...tools]));
  }

  /** Switches to this shell until `exit`. */
  enter(shell: Shell): void {
    this.before.push(this.shell);
    this.shell = shell;
  }

  private comeBack(words: string): void {
    const { hostname } = this.world;
    this.listener.stdout(words.replace('%', hostname));
    this.shell = this.before.pop()!;
  }

  private freshShell(place = users, files: TerminalFiles = this.home, tools = this.own): Shell {
    const { actor, listener } = this;
    const world = new TerminalWorld(
      actor,
      place,
      files,
      tools,
      () => this.clear(),
      (text) => listener.stderr(text),
    );
    const shell = new Shell(world, 'bash');
    shell.isScript = false;
    shell.folder = place.home;
    for (const [name, value] of Object.entries(environmentOf(place)))
      shell.variables.declare(name, { exported: true }, value);
    shell.aliases.set('k', 'kubectl');
    return shell;
  }

  get aliases(): ReadonlyMap<string, string> {
    return this.shell.aliases;
  }

  /** Resolves a path against the current working directory. */
  path(name: string): string {
    return this.shell.path(name);
  }

  get columns(): number {
    return Number(this.shell.variables.get('COLUMNS') ?? '80');
  }

  set columns(columns: number) {
    this.shell.variables.declare('COLUMNS', { exported: true }, String(columns));
  }

  clear(): void {
    this.listener.clear();
  }

  get prompt(): string {
    if (this.begun !== '') return CONTINUED;
    const { folder, variables } = this.shell;
    const home = variables.get('HOME') ?? '';
    const shown = folder === home || folder.startsWith(`${home}/`) ? `~${folder.slice(home.length)}` : folder;
    const { user, hostname } = this.world;
    return this.before.length === 0 ? `${shown} $ ` : `${user}@${hostname}:${shown}# `;
  }

  /** Whether the next line continues a command, such as a here-document. */
  get isContinued(): boolean {
    return this.begun !== '';
  }

  /** Whether a foreground command is running. */
  get busy(): boolean {
    return this.job !== undefined;
  }

  /**
   * Handles typed input. `commands` identifies it in the command log; see `Origin`. `whenIdle` gets the last exit code
   * when the shell is ready for the next line.
   */
  type(input: string, commands: readonly number[], whenIdle: (code: number) => void): void {
    this.waiting.push(whenIdle);
    for (const piece of input.match(/[\u0003\u0004\u001c]|[^\n\u0003\u0004\u001c]*\n|[^\n\u0003\u0004\u001c]+/g) ??
      []) {
      if (piece === INTERRUPT && this.job && this.onInterrupt) this.onInterrupt();
      else if (piece === INTERRUPT || piece === QUIT) this.interrupt();
      else if (piece === END) this.put(undefined, commands);
      else this.put(piece.endsWith('\n') ? piece : `${piece}\n`, commands);
    }
    this.next();
  }

  /** Whether the task is part of the foreground command. */
  runs(task: Task | null): boolean {
    return this.job !== undefined && task?.origin === this.job.origin;
  }

  /** Ends the foreground command and the background jobs, as closing a terminal window does. */
  close(): void {
    this.job?.cancel();
    this.job = undefined;
    for (const { world } of [...this.before, this.shell]) (world as TerminalWorld).hangUp();
    for (const tell of this.waiting.splice(0)) tell(0);
  }

  /** Saves `text`, if any, and closes the editor. Returns the reason if it can't. See the `editor` command. */
  edited(edit: number, text: string | undefined, keepOpen?: 'always' | 'on-error'): string | undefined {
    const { editing } = this;
    if (editing?.editor.edit !== edit) return NOT_EDITING;
    if (keepOpen && text !== undefined) {
      const problem = editing.file?.write(text);
      if (problem !== undefined) return problem;
      editing.written = text;
      if (keepOpen === 'always') return void this.listener.editor(text, editing.editor);
    }
    this.editing = undefined;
    this.listener.editorClosed(edit);
    editing.saved.resolve(text ?? editing.written);
    return undefined;
  }

  private put(line: string | undefined, commands: readonly number[]): void {
    if (this.typed.length < MAX_TYPED) this.typed.push({ line, commands });
    this.signal.notify();
  }

  /** Handles Ctrl-C by ending the foreground command or discarding the incomplete one. */
  private interrupt(): void {
    this.typed = [];
    this.begun = '';
    this.onInterrupt = undefined;
    this.listener.stdout('^C\n');
    if (this.editing) this.edited(this.editing.editor.edit, undefined);
    this.job?.cancel();
    this.job = undefined;
    this.shell.status = INTERRUPTED;
    this.ready();
  }

  /** Processes typed lines until a command takes virtual time. */
  private next(): void {
    while (!this.job && this.typed.length > 0) {
      const { line, commands } = this.typed.shift()!;
      if (this.begun === '') this.begunBy = commands;
      else if (this.begunBy.at(-1) !== commands[0]) this.begunBy = [...this.begunBy, ...commands];
      if (line !== undefined) this.read(line);
      else if (this.begun !== '') this.begin(this.begun);
      // Ctrl-D at an empty prompt would close a real terminal. Here, a new prompt appears immediately.
      else {
        if (this.before.length > 0) this.comeBack(LOGGED_OUT);
        this.ready();
      }
    }
    if (!this.job) for (const tell of this.waiting.splice(0)) tell(this.shell.status);
  }

  private read(line: string): void {
    const text = this.begun + line;
    const parsed = text.trim() === '' ? [] : parseScript(text);
    if (text.endsWith('\\\n') || (parsed instanceof SyntaxProblem && parsed.unfinished)) {
      this.begun = text;
      this.ready();
    } else if (!(parsed instanceof SyntaxProblem) && parsed.length === 0) this.ready();
    else this.begin(text);
  }

  private begin(text: string): void {
    this.begun = '';
    const line = text.trimEnd();
    if (this.history.at(-1) !== line) this.history.push(line);
    if (this.history.length > MAX_HISTORY) this.history.shift();
    this.actor.start();
    const job = this.actor.spawn(this.run(text));
    job.origin = { commands: this.begunBy };
    job.onDone = () => this.done();
    this.job = job;
  }

  private *run(text: string): Process<void> {
    const { listener, shell } = this;
    try {
      const err = (more: string): void => listener.stderr(more);
      const out = (more: string): void => listener.stdout(more);
      shell.status = yield* shell.outlived(shell.run(text, { input: this.keyboard, out, err, toTerminal: true }), err);
    } catch (leave) {
      if (!(leave instanceof Leave)) throw leave;
      shell.status = leave.code;
      const { isExhausted, place, files, tools } = shell.world as TerminalWorld;
      if (leave.kind === 'exit' && !isExhausted && this.before.length > 0) this.comeBack(LOGGED_OUT);
      if (!isExhausted) return;
      this.shell = this.freshShell(place, files, tools);
      this.shell.status = leave.code;
    }
  }

  private done(): void {
    this.job = undefined;
    this.listener.ended?.();
    this.ready();
    this.next();
  }

  private ready(): void {
    while (this.files.isLost) this.comeBack(LOST);
    this.listener.prompt(this.prompt);
  }

  /** The foreground command's standard input. */
  private readonly keyboard: Input = {
    isTerminal: true,
    line: () => this.nextTyped(),
  };

  private *nextTyped(): Process<string | undefined> {
    while (this.typed.length === 0) yield* this.signal.wait();
    const { line, commands } = this.typed.shift()!;
    // In an interactive program, effects are attributed to the latest input, not to the command that started it.
    if (line !== undefined && this.job?.origin) this.job.origin.commands = commands;
    return line;
  }

  get isEditing(): boolean {
    return this.editing !== undefined;
  }

  /** The text that the editor was opened with, or '' if it's closed. */
  get openedText(): string {
    return this.editing?.opened ?? '';
  }

  /** Opens text in the editor, started as `program` ('' for any). Returns the saved text, or undefined if it wasn't saved. */
  *edit(text: string, program: string, file?: EditedFile): Process<string | undefined> {
    const saved = new Future<string | undefined>();
    const editor = {
      edit: ++this.edits,
      ...(file && { file: file.name }),
      ...(program !== '' && { isVi: /^(\S*\/)?n?vim?(\s|$)/.test(program) }),
    };
    this.editing = { editor, saved, file, opened: text };
    this.listener.editor(text, editor);
    try {
      return yield* saved.wait();
    } finally {
      this.edited(editor.edit, undefined);
    }
  }
}
