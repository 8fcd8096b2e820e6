import {
  type ClassView,
  type HangReport,
  type JoinProblem,
  type LessonProgress,
  type ReturnRequest,
  type SimulationCommand,
  userOf,
} from '../../../protocol/index.ts';
import type { ShopsView } from '../../../protocol/host/class-shops.ts';
import { STUDENT_ROLE } from '../../../simulation/cluster/api.ts';
import { equal } from '../../../hosts/node/auth/equal.ts';
import type { ServerHost } from '../../../hosts/node/server-host.ts';
import { clientOf } from './vote-limit.ts';
import { Allowance } from './allowance.ts';
import { actionText, isRefusal } from './action-text.ts';
import { projectable } from '../../../protocol/commands/projectable.ts';
import { Budget } from '../../../hosts/node/budget.ts';
import { CLASS_MANIFEST, roleBindingManifest, studentManifest } from './manifests.ts';
import { cleanName, idFor, isSameName } from './names.ts';
import type { JoinRequest } from './requests.ts';
import { Returns } from './returns.ts';
import { type ClassStore, newCode, newKey, type StudentRecord } from './state.ts';

export const MAX_STUDENTS = 200;
const KEPT_ACTIONS = 300;
const MAX_ADDRESSES = 10_000;

/** Who a request or a page comes from. */
export type Member =
  | { readonly role: 'teacher' }
  | { readonly role: 'student'; readonly id: string }
  | { readonly role: 'guest'; readonly address: string };

/** The students of `kubeglass serve --class`: who they are, what they did, and their objects in the cluster. */
export class Classroom {
  readonly store: ClassStore;
  readonly returns = new Returns();
  /** The activity as a student sees it, or else as the teacher does. */
  shopsOf: (student?: string) => ShopsView | undefined = () => undefined;
  private readonly serverHost: ServerHost;
  private readonly students = new Map<string, Allowance>();
  private readonly addresses = new Map<string, { readonly guests: Allowance; readonly joins: Budget }>();
  /** The `apply` commands that haven't finished, by the key of the last object that each creates. */
  private readonly applying = new Map<string, Promise<unknown>>();

  constructor(serverHost: ServerHost, store: ClassStore) {
    this.serverHost = serverHost;
    this.store = store;
    this.setUpAll();
  }

  find(id: string): StudentRecord | undefined {
    return this.store.state.students.find((student) => student.id === id);
  }

  /** The ID of the student who has this key. */
  identify(key: string): string | undefined {
    return this.store.state.students.find((student) => equal(key, student.key))?.id;
  }

  allowanceOf(member: Exclude<Member, { role: 'teacher' }>): Allowance {
    if (member.role === 'guest') return this.at(member.address).guests;
    if (!this.students.has(member.id)) this.students.set(member.id, new Allowance('student'));
    return this.students.get(member.id)!;
  }

  /**
   * Adds a student who connects from an IP address. Call `setUp` next. With a `ticket`, a name that is taken becomes a
   * request to the teacher, and a later call returns that student if the teacher has approved it.
   */
  join({ code, name: givenName, ticket }: JoinRequest, address: string): StudentRecord | ReturnRequest | JoinProblem {
    const { students, removed, code: expected } = this.store.state;
    const request = ticket === undefined ? undefined : this.returns.check(ticket);
    if (request && request.isApproved === undefined) return request;
    if (request) return (request.isApproved && this.find(request.student)) || 'declined';
    if (!this.at(address).joins.take()) return 'too-fast';
    if (!equal(code.normalize('NFKC').replace(/[\s-]/g, '').toUpperCase(), expected)) return 'wrong-code';
    const name = cleanName(givenName);
    if (name === undefined) return 'invalid-name';
    const namesake = students.find((student) => isSameName(student.name, name));
    if (namesake) return ticket === undefined ? 'name-taken' : (this.returns.add(ticket, namesake.id) ?? 'too-fast');
    if (students.length >= MAX_STUDENTS) return 'full';
    const isTaken = (id: string): boolean => !!this.find(id) || removed.includes(id) || this.has(`namespaces/${id}`);
    const student = { id: idFor(name, isTaken), name, key: newKey(), actions: 0 };
    this.store.update({ students: [...students, student] });
    return student;
  }

  /** Revokes a student's key, ends their connections and commands, and deletes their namespace. */
  remove(id: string): void {
    const { serverHost, store } = this;
    const { students, removed } = store.state;
    store.update({ students: students.filter((student) => student.id !== id), removed: [...removed, id] });
    for (const line of this.students.get(id)?.lines ?? []) {
      line.fail('the teacher has removed you from the class');
      serverHost.hangUp(line);
    }
    const terminals = serverHost.run.log.flatMap(({ command }) =>
      command.type === 'terminal' && command.as === id ? [command.terminal] : [],
    );
    for (const terminal of new Set(terminals))
      void serverHost.execute({ type: 'terminal', as: id, terminal, input: '', close: true });
    void Promise.resolve(this.applying.get(bindingKey(id))).then(() => this.deleteObjects(id));
  }

  /** Deletes the namespaces of removed students from a cluster that is from before their removal. */
  deleteRemoved(): void {
    for (const id of this.store.state.removed) if (this.isSetUp(id)) this.deleteObjects(id);
  }

  private deleteObjects(id: string): void {
    const line = `delete clusterrolebinding/${id} namespace/${id} --wait=false --ignore-not-found`;
    void this.serverHost.execute({ type: 'kubectl', line });
  }

  isSetUp(id: string): boolean {
    return this.has(bindingKey(id));
  }

  changeCode(): void {
    this.store.update({ code: newCode() });
  }

  /** Creates the student's objects unless they exist. Doesn't resolve while the clock is paused. */
  async setUp(id: string): Promise<void> {
    void this.apply(`clusterroles/${STUDENT_ROLE}`, CLASS_MANIFEST);
    await this.apply(bindingKey(id), studentManifest(id));
  }

  /** Call this when a run starts, because the new one may be from before a student joined. */
  setUpAll(): void {
    this.applying.clear();
    for (const { id } of this.store.state.students) void this.setUp(id);
  }

  /** Suspends the students whose commands had to be removed from the log. */
  afterHang({ original, isGuess }: HangReport): void {
    if (isGuess) return;
    const kept = new Set(this.serverHost.run.log.map(({ command }) => command));
    for (const { command } of original?.commands ?? []) {
      const user = userOf(command);
      if (user !== undefined && !kept.has(command)) this.students.get(user)?.suspend();
    }
  }

  /** Adds a command to the activity list before it runs. Call the returned function with its error output. */
  record(id: string, command: SimulationCommand): (errors: string) => void {
    const isInput = command.type === 'terminal' && this.serverHost.run.cluster.terminals.of(id).isReading(command.terminal);
    const text = actionText(command, isInput);
    const seq = text === '' ? undefined : this.addAction(id, command, text);
    return (errors) => {
      const { actions } = this.store.state;
      if (seq !== undefined && !isInput && isRefusal(errors))
        this.store.update({ actions: actions.map((one) => (one.seq === seq ? { ...one, refused: true } : one)) });
      if (this.find(id)) this.restoreAccess(id);
    };
  }

  /** A student can delete or edit the RoleBinding that lets them in, and the teacher can delete their namespace. */
  private restoreAccess(id: string): void {
    if (!this.has(`namespaces/${id}`)) return void this.setUp(id);
    const { cluster } = this.serverHost.run;
    const key = bindingKey(id);
    const subjects = (cluster.object(key)?.['subjects'] ?? []) as readonly { kind: string; name: string }[];
    if (subjects.some(({ kind, name }) => kind === 'User' && name === id)) return;
    // Without a quota, the namespace is being created or deleted, and `setUp` is responsible for it.
    if (this.has(`resourcequotas/${id}/student`) && !this.applying.has(key)) void this.create(key, roleBindingManifest(id));
  }

  /** Returns the action's `seq`. */
  private addAction(id: string, command: SimulationCommand, text: string): number {
    const { actions } = this.store.state;
    const via = command.type === 'api' ? 'api' : 'page';
    const action = {
      seq: (actions.at(-1)?.seq ?? 0) + 1,
      student: id,
      atUs: this.serverHost.nowUs,
      via,
      text,
    } as const;
    this.store.update({
      actions: [...actions.slice(1 - KEPT_ACTIONS), action],
      students: this.changed(id, (student) => ({ ...student, actions: student.actions + 1 })),
    });
    return action.seq;
  }

  setProgress(id: string, progress: LessonProgress | undefined): void {
    this.store.update({ students: this.changed(id, (student) => ({ ...student, progress })) });
  }

  viewOf(member: Member): ClassView {
    const { code, students, actions } = this.store.state;
    if (member.role === 'teacher') {
      const isConnected = (id: string): boolean => (this.students.get(id)?.pages ?? 0) > 0;
      const roster = students.map(({ key: _, ...student }) => ({ ...student, connected: isConnected(student.id) }));
      // An earlier version saved its actions with their secret values.
      const shown = actions.map((action) => ({ ...action, text: projectable(action.text) }));
      const returns = this.returns.waiting.filter(({ student }) => this.find(student));
      return { role: 'teacher', code, students: roster, returns, actions: shown, shops: this.shopsOf() };
    }
    const student = member.role === 'student' ? this.find(member.id) : undefined;
    return student ? { role: 'student', student: { id: student.id, name: student.name }, shops: this.shopsOf(student.id) } : { role: 'guest' };
  }

  private changed(id: string, change: (student: StudentRecord) => StudentRecord): StudentRecord[] {
    return this.store.state.students.map((student) => (student.id === id ? change(student) : student));
  }

  private has(key: string): boolean {
    return this.serverHost.run.cluster.object(key) !== undefined;
  }

  private apply(key: string, manifest: string): Promise<unknown> | undefined {
    return this.applying.has(key) || this.has(key) ? this.applying.get(key) : this.create(key, manifest);
  }

  private create(key: string, manifest: string): Promise<unknown> {
    const applied = this.serverHost.execute({ type: 'apply', manifest, isSetup: true }).then(({ exitCode, stderr }) => {
      this.applying.delete(key);
      if (exitCode !== 0) console.error(`serve: --class: ${key} wasn't created: ${stderr.trim().split('\n')[0]}`);
    });
    this.applying.set(key, applied);
    return applied;
  }

  /** A whole class can join from one NAT address at once. After that, guessing the code would take years. */
  private at(address: string) {
    const client = clientOf(address);
    if (!this.addresses.has(client)) {
      if (this.addresses.size >= MAX_ADDRESSES) this.addresses.delete(this.addresses.keys().next().value!);
      this.addresses.set(client, { guests: new Allowance('guests'), joins: new Budget(300, 2) });
    }
    return this.addresses.get(client)!;
  }
}

const bindingKey = (id: string): string => `rolebindings/${id}/student`;
