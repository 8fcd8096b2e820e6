import { readableText } from '../../apimachinery/binary.ts';
import type {
  CommandResult,
  EditorCommand,
  FetchedCommand,
  TerminalCommand,
  WriteFilesCommand,
} from '../../../protocol/commands/commands.ts';
import { type FollowedRequest } from '../../../protocol/index.ts';
import { BROWSER, type OutputRecord, SETUP_TERMINAL } from '../../../protocol/records/records.ts';
import type { Actor, Process } from '../../engine/index.ts';
import { packetLogOf } from '../../linux/index.ts';
import {
  type Home,
  HOME,
  ImageStore,
  networkIo,
  networkTools,
  NOT_EDITING,
  onlyThere,
  readAll,
  scpTool,
  sshTool,
  Terminal,
  type Tool,
  type ToolCall,
} from '../../userland/terminal/index.ts';
import type { Assembly } from '../assembly/assembly.ts';
import { ClosableClient } from '../kubectl/closable-client.ts';
import { kubectlIo, readsInput } from '../kubectl/kubectl-io.ts';
import { runKubectl } from '../kubectl/run-kubectl.ts';
import { minikubeOf } from '../minikube/lifecycle.ts';
import { findKubeconfig } from '../node-tools/kubeconfig.ts';
import { machineTools } from '../node-tools/machine-tools.ts';
import { nslookupOn } from '../node-tools/network.ts';
import { takePendingNotes } from '../node-tools/pending-notes.ts';
import { nodeDiskOf } from '../node-tools/node-disk.ts';
import { processTable } from '../node-tools/processes.ts';
import type { Origins } from '../trace/origins.ts';
import { collectNotes } from '../kubectl/object-notes.ts';
import { Browser } from './browser.ts';
import { etcdTools } from './etcd-tools.ts';
import { Fetches } from './fetches.ts';
import { helmTool } from './helm-tool.ts';
import { commandLine, kubectlTerminal } from './kubectl-terminal.ts';
import { initialFiles } from './initial-files.ts';
import { workstationTools } from './workstation-tools.ts';
import { teacherOnly } from './teacher-only.ts';
import { machineNetwork, usersNetwork } from './users-network.ts';
import { writeFiles } from './write-files.ts';
import { requestNotes } from './request-notes.ts';

export { minikubeOf };

/** The maximum length of stdout, and of stderr, in a command's result. */
const MAX_ANSWER = 1_000_000;
/** ssh connections aren't offered as requests to follow. */
const SSH = ':22';

/** What the terminals use of the cluster. Their commands run as the `users/kubectl` actor. */
interface Callers {
  readonly kubectl: Actor;
  /** Opens a connection to an API server. */
  readonly connect: () => () => Actor;
  /** The repositories of the images that were built on the user's machine. */
  readonly ownImages: Set<string>;
  readonly hosts: Assembly['hosts'];
  readonly origins: Origins;
  /** Receives the terminals' output, in order. */
  readonly onOutput: (record: OutputRecord) => void;
  /** Returns the cluster, for the tools that run on its machines. */
  readonly cluster: () => Parameters<typeof machineTools>[0];
}

type Downloader = (url: string) => ReturnType<Fetches['download']>;

interface Answering {
  stdout: string;
  stderr: string;
}

/** The terminals on the user's machine, and the files that they share. They are created on first use. */
export class Terminals {
  private readonly terminals = new Map<string, Terminal>();
  private readonly answering = new Map<string, Answering[]>();
  private readonly fetches = new Map<string, Fetches>();
  private files: Home | undefined;
  /** The images on the user's machine. */
  private readonly images: ImageStore;
  /** The trace mark of the latest kubectl line. It's reused when a command such as `watch` repeats that line. */
  private marked:
    { readonly line: string; readonly typed: number; readonly span: number; readonly by: Terminal } | undefined;
  private openBrowser: Browser | undefined;
  private readonly callers: Callers;

  /** The student whose terminals these are. Undefined for the administrator's. */
  private readonly student: string | undefined;
  private readonly students = new Map<string, Terminals>();

  constructor(callers: Callers, student?: string) {
    this.callers = callers;
    this.student = student;
    this.images = new ImageStore(callers.ownImages);
    if (student !== undefined) return;
    packetLogOf(callers.kubectl.engine).onAnswer = (request) =>
      ([...this.students.values()].find((theirs) => theirs.hasSent(request)) ?? this).offer(request);
  }

  /** A student's terminals, with their own files and browser. Their output records are named `STUDENT/TERMINAL`. */
  of(student: string | undefined): Terminals {
    if (student === undefined) return this;
    if (!this.students.has(student)) this.students.set(student, new Terminals(this.callers, student));
    return this.students.get(student)!;
  }

  private hasSent({ by }: FollowedRequest): boolean {
    if (by.startsWith('pods/')) return this.isBusy && this.isBehind();
    const { task } = this.callers.kubectl.engine;
    return this.openBrowser?.isRunning === true || [...this.terminals.values()].some((one) => one.runs(task));
  }

  /** Offers to follow a request, in the terminal whose command caused it. */
  private offer(sent: FollowedRequest): void {
    if (sent.by === 'users' || sent.packet?.asked.endsWith(SSH)) return;
    const about = requestNotes(sent);
    if (this.openBrowser?.isRunning) return this.show(BROWSER, 'request', '', about);
    const isFromPod = sent.by.startsWith('pods/');
    if (isFromPod && !this.isBehind()) return;
    const { engine } = this.callers.kubectl;
    const { task } = engine;
    // The main program of `kubectl run -it` counts as a command too.
    if (this.marked?.by.busy) packetLogOf(engine).addCommand(sent);
    const sender = isFromPod ? this.marked?.by : [...this.terminals.values()].find((one) => one.runs(task));
    for (const [id, terminal] of this.terminals)
      if (terminal.busy && (sender ?? terminal) === terminal) this.show(id, 'request', '', about);
  }

  /** Whether the latest kubectl line caused the code that is running now. */
  private isBehind(): boolean {
    const { trace, span } = this.callers.kubectl.engine;
    return this.marked !== undefined && trace.chain(span).at(-1)?.id === this.marked.span;
  }

  /** Whether a command is running in the foreground of any terminal. */
  get isBusy(): boolean {
    return [...this.terminals.values()].some(({ busy }) => busy);
  }

  /** Like `isBusy`, but a command that waits for the user to close an editor doesn't count. */
  get needsTime(): boolean {
    return [...this.terminals.values()].some(({ busy, isEditing }) => busy && !isEditing);
  }

  /** Whether a terminal's next line goes to a running or unfinished command, instead of being a new one. */
  isReading(id: string): boolean {
    const terminal = this.terminals.get(id);
    return terminal !== undefined && (terminal.busy || terminal.isContinued);
  }

  get home(): Home {
    return (this.files ??= initialFiles(this.callers.cluster(), this.student));
  }

  private get browser(): Browser {
    return (this.openBrowser ??= new Browser(
      this.callers.kubectl,
      networkIo(usersNetwork(this.callers.cluster(), this.student), this.home),
      (url, result) => this.show(BROWSER, 'visit', url, result && { result }),
    ));
  }

  /** Sends input to a terminal. `onResult` is called when the shell reads the next line. */
  type(
    { terminal: id, input, columns, close, fetches }: TerminalCommand,
    onResult: (result: CommandResult) => void,
  ): void {
    if (close) return (this.close(id), onResult({ exitCode: 0, stdout: '', stderr: '', problems: [] }));
    const terminal = this.get(id);
    this.fetches.get(id)!.hasPage = fetches === true;
    if (columns !== undefined) terminal.columns = columns;
    const shown = input.replaceAll('\u0003', '').replaceAll('\u0004', '').replaceAll('\u001c', '');
    if (shown !== '') this.show(id, 'typed', shown.endsWith('\n') ? shown : `${shown}\n`);
    const answer: Answering = { stdout: '', stderr: '' };
    const answers = this.answering.get(id)!;
    answers.push(answer);
    terminal.type(input, this.callers.origins.current?.commands ?? [], (exitCode) => {
      answers.splice(answers.indexOf(answer), 1);
      onResult({ exitCode, ...answer, problems: [] });
    });
  }

  private close(id: string): void {
    const terminal = this.terminals.get(id);
    this.terminals.delete(id);
    terminal?.close();
    this.show(id, 'closed', '');
  }

  edited({ terminal, edit, text, keepOpen }: EditorCommand): CommandResult {
    const own = this.terminals.get(terminal);
    const problem = own ? own.edited(edit, text ?? undefined, keepOpen) : NOT_EDITING;
    return { exitCode: Number(problem !== undefined), stdout: '', stderr: problem ?? '', problems: [] };
  }

  openedText(id: string): string {
    return this.terminals.get(id)?.openedText ?? '';
  }

  writeFiles(command: WriteFilesCommand): CommandResult {
    return writeFiles(this.home, command);
  }

  fetched(command: FetchedCommand): CommandResult {
    const stderr = this.fetches.get(command.terminal)?.answer(command) ? '' : 'no command is waiting for this URL';
    return { exitCode: Number(stderr !== ''), stdout: '', stderr, problems: [] };
  }

  get(id: string): Terminal {
    let terminal = this.terminals.get(id);
    if (!terminal) this.terminals.set(id, (terminal = this.create(id)));
    return terminal;
  }

  private create(id: string): Terminal {
    this.answering.set(id, []);
    const fetches = new Fetches(this.callers.cluster().topology, (kind, url, fetch) =>
      this.show(id, kind, url, { fetch }),
    );
    this.fetches.set(id, fetches);
    const download: Downloader = (url) => fetches.download(url, this.callers.kubectl.engine);
    // A job that was left running on a node may still print after the terminal has been closed.
    const print = (kind: 'stdout' | 'stderr') => (text: string) => {
      if (this.terminals.get(id) === terminal) this.print(id, kind, readableText(text));
    };
    const terminal: Terminal = new Terminal({
      actor: this.callers.kubectl,
      home: this.home,
      tools: (own) => [
        ...this.adminTools(id, own, download).map(([name, tool]) => [name, this.student ? teacherOnly : tool] as const),
        ...this.networkTools(usersNetwork(this.callers.cluster(), this.student), download),
        ['open', this.browser.tool],
        ['xdg-open', this.browser.tool],
        ...(this.callers.cluster().assembly.kubeadmComponents ? [['kubeadm', onlyThere] as const] : []),
        ...['kubectl', 'helm'].map(
          (name) => [name, (call: ToolCall) => this.runClient(call, own, download, name === 'helm')] as const,
        ),
      ],
      listener: {
        stdout: print('stdout'),
        stderr: print('stderr'),
        prompt: (text) => this.show(id, 'prompt', text),
        ended: () => this.printNotes(id),
        clear: () => this.show(id, 'clear', ''),
        editor: (text, editor) => this.show(id, 'editor', text, editor),
        editorClosed: (edit) => this.show(id, 'editor-closed', '', { edit }),
      },
    });
    return terminal;
  }

  /** The programs that reach the nodes, etcd or the registry without the API server's authorization. */
  private adminTools(id: string, own: Terminal, download: Downloader): (readonly [string, Tool])[] {
    const reported =
      (name: string, tool: Tool): Tool =>
      (call) => (this.show(id, 'tool', name), tool(call));
    return [
      ...workstationTools(this.callers.cluster(), this.images, (url) => this.browser.open(url)),
      ...etcdTools(this.callers.cluster()).map(([name, tool]) => [name, reported('etcdctl', tool)] as const),
      ['ssh', reported('ssh', this.sshTool(own, download))],
      ['scp', scpTool((name) => own.shellOn(this.callers.hosts.get(name)!.machine, []).files)],
    ];
  }

  private networkTools(network: Parameters<typeof networkTools>[0], download: Downloader) {
    return networkTools(
      this.callers.kubectl.engine.leniency.answersUrlsWithPlaceholder ? network : { ...network, download },
    );
  }

  private sshTool(own: Terminal, download: Downloader): Tool {
    const { kubectl, hosts, cluster } = this.callers;
    const find = (name: string) => hosts.get(name);
    return sshTool(
      {
        engine: kubectl.engine,
        machine: (name) => (find(name)?.role === 'outside' ? undefined : find(name)?.machine),
        request: usersNetwork(this.callers.cluster()).request,
        files: (machine) => nodeDiskOf(cluster(), machine),
        system: (machine) => processTable(cluster(), machine),
        tools: (machine) => [
          ...this.networkTools(machineNetwork(machine, usersNetwork(this.callers.cluster())), download),
          ['nslookup', nslookupOn(machineNetwork(machine, usersNetwork(this.callers.cluster())))],
          ...machineTools(cluster(), machine, download, (call) => kubectlTerminal(call, own)),
        ],
      },
      own,
    );
  }

  private printNotes(id: string): void {
    if (this.student !== undefined) return;
    this.print(id, 'stderr', takePendingNotes(this.callers.kubectl.engine, this.answering.get(id)![0]?.stdout));
  }

  private print(id: string, kind: 'stdout' | 'stderr', text: string): void {
    if (text === '') return;
    this.show(id, kind, text);
    for (const answer of this.answering.get(id)!) if (answer[kind].length < MAX_ANSWER) answer[kind] += text;
  }

  private show(
    terminal: string,
    kind: OutputRecord['kind'],
    text: string,
    numbers?: Pick<OutputRecord, 'edit' | 'fetch' | 'file' | 'isTunneled' | 'isVi' | 'request' | 'result'>,
  ): void {
    this.callers.onOutput({
      terminal: this.student ? `${this.student}/${terminal}` : terminal,
      atUs: this.callers.kubectl.engine.nowUs,
      kind,
      text,
      ...numbers,
    });
  }

  /** Runs kubectl or Helm as a shell command. */
  private *runClient(call: ToolCall, own: Terminal, download: Downloader, isHelm: boolean): Process<number> {
    const cluster = this.callers.cluster();
    const found = findKubeconfig(call, cluster.assembly, `${HOME}/.kube/config`, minikubeOf(cluster));
    const error = 'error' in found ? found.error : undefined;
    if (error !== undefined && !isHelm) return (call.err(`${error}\n`), 1);
    const { engine } = this.callers.kubectl;
    const task = engine.task;
    const before = engine.span;
    const argv = call.words.slice(1);
    task?.follow(this.markFor(call, own));
    const client = this.client();
    const { home } = own;
    const notes = new Set<string>();
    const { topology, assembly, release } = this.callers.cluster();
    const context = {
      client,
      student: this.student,
      ...collectNotes(notes, topology, assembly.hosts, release),
      download,
      canListen: true,
      serverRelease: this.callers.cluster().assembly.apiserver.release,
      ...found,
      ...kubectlIo(call, home),
      ...kubectlTerminal(call, own),
    };
    try {
      const stdin = !isHelm && readsInput(argv, call.input.isTerminal) ? yield* readAll(call.input) : undefined;
      const exitCode = isHelm
        ? yield* helmTool(call, context, error)
        : (yield* runKubectl(context, argv, stdin)).exitCode;
      for (const note of notes) call.err(`${note}\n`);
      return exitCode;
    } finally {
      client.close();
      if (engine.task === task) task?.follow(before);
    }
  }

  private client(): ClosableClient {
    const { kubectl, connect } = this.callers;
    const user = this.student ?? 'kubernetes-admin';
    return new ClosableClient(kubectl, connect(), { user, userAgent: 'kubectl', qps: 50, burst: 300 });
  }

  /** Returns the trace mark for a kubectl line, which is the cause of everything that follows from it. */
  private markFor({ words }: ToolCall, by: Terminal): number {
    const line = commandLine(words);
    const { engine } = this.callers.kubectl;
    const typed = by.history.length;
    if (this.marked?.line !== line || this.marked.typed !== typed || this.marked.by !== by) {
      const { student } = this;
      const params: Record<string, string | boolean> | undefined = student
        ? { student }
        : by === this.terminals.get(SETUP_TERMINAL)
          ? { isSetup: true }
          : undefined;
      const { id } = engine.trace.mark(0, 'command', 'users/you', line, '', engine.nowUs, params);
      this.marked = { line, typed, by, span: id };
    }
    this.callers.origins.addRoot(this.marked.span);
    return this.marked.span;
  }
}
