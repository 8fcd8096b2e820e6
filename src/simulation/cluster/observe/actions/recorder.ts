import type { ActionParams, ActionRecord, ActionResult, Reading, TallyRecord } from '../../../../protocol/index.ts';
import { deepEqual } from '../../../apimachinery/equality.ts';
import { isMessage, type Actor, type MarkSpan, type Span, type SpanId, withFields } from '../../../engine/index.ts';
import type { ObservedCluster } from '../observed-cluster.ts';
import { isUser, requestBehind } from '../user-writes.ts';
import type { Waits } from '../waits.ts';
import { MAX_NAMED, type Action } from './action.ts';
import { hasFailed } from './claims.ts';
import { onEvictionRequest, onUserWrite, type Command } from './commands.ts';
import type { Components } from './components.ts';
import { onFault, stateOf, type Fault } from './faults.ts';
import { Ledger, type Commit, type Write } from './ledger.ts';
import { endLoad, loadWait, onCalculation, onLoadReading, onLoadTally, onTraffic } from './load.ts';
import { onAnyWrite, onLease, onNodeReason, onNodeWrite, onProcess } from './node-effects.ts';
import { nodeWaitAfterPods, nodeWaitBeforePods } from './node-progress.ts';
import { isWorkload, ownerOf } from './objects.ts';
import { followersOf, onPod, onWorkload } from './pod-effects.ts';
import { podWait } from './pod-progress.ts';
import { countRequests, requestsEndUs } from './requests.ts';
import { onEndpointSlice, onRulesSynced, onService } from './service-effects.ts';

/** What the log says about a command. */
export interface CommandTraits {
  /** It prepares a ready-made cluster, so it gets no record. */
  readonly isSetup?: boolean;
  readonly isExperiment?: boolean;
  /** It is input to a running program, such as a line typed into `kubectl exec -it`. */
  readonly isInput?: boolean;
}

/** The records of older actions are deleted, unless they're still open. */
const KEPT_RECORDS = 40;
/** How often waits are checked when nothing was written, and how often an action with many pods is sent. */
const CHECK_US = 200_000;
/** A check visits each of an action's pods, so one with a thousand is checked every two seconds. */
const CHECK_US_PER_POD = 2_000;
/** Enough for kubectl's reads between two of its writes. */
const MAX_CAUSES = 512;
const MAX_KNOWN_SPANS = 2_000;

/**
 * Builds one record for each command or fault that changes something. It depends only on the simulation's own events,
 * never on when a host takes a frame, so a replay gives the same records at the same times.
 */
export class ActionRecorder {
  private readonly ledger: Ledger;
  private readonly send: (id: number, record: ActionRecord | null) => void;
  private traits: CommandTraits = {};
  /** The commands of the latest marks and user requests, by span. A setup command is null. */
  private readonly commands = new Map<SpanId, Command | null>();
  private latest: Command | null = null;
  private fault: Fault | undefined;
  private readonly rates = new Map<string, number>();
  private readonly closed: number[] = [];
  private checkAtUs = 0;

  constructor(cluster: ObservedCluster, waits: Waits, send: ActionRecorder['send']) {
    this.ledger = new Ledger(cluster, waits);
    this.send = send;
  }

  get hasUnclosed(): boolean {
    return this.ledger.unclosed.size > 0;
  }

  get components(): Components {
    return this.ledger.components;
  }

  /** Whether a user's request comes from a command that gets a record and has steps. */
  isRecorded(request: SpanId): boolean {
    const command = this.commandOf(request);
    return command !== null && !command.isImport;
  }

  onCommand(traits: CommandTraits): void {
    this.traits = traits;
  }

  onSpan(span: Span): void {
    const { ledger } = this;
    if (!isMessage(span)) this.onMark(span);
    else if (span.method === 'create pods/eviction' && span.kind === 'request' && isUser(span.from)) {
      const command = this.commandOf(span.id);
      if (command) onEvictionRequest(ledger, span.about, command);
    }
    if (ledger.unclosed.size > 0 && ledger.nowUs >= this.checkAtUs && !this.fault) this.check(true);
  }

  /** Call this before a fault takes effect, and `afterFault` when it has. `targets` are separated by commas. */
  beforeFault(type: string, targets: string, params: ActionParams = {}): void {
    const all = targets.split(',');
    this.fault = { type, targets: all, before: all.map((target) => stateOf(this.ledger, target, type)), params };
  }

  afterFault(): void {
    const { fault } = this;
    this.fault = undefined;
    if (fault) onFault(this.ledger, fault);
    this.check(true);
  }

  onCommit(write: Write): void {
    const { ledger } = this;
    const { key, resource, object, span } = write;
    if (resource === 'events' && ledger.unclosed.size === 0) return;
    onAnyWrite(ledger, span);
    const request = resource === 'leases' && write.before ? undefined : requestBehind(ledger.cluster.engine, span);
    const commit: Commit = withFields(write, { actor: request?.from ?? '', method: request?.method ?? '' });
    // Admission control charges a quota during the request for another object.
    const isCharge = resource === 'resourcequotas' && !commit.method.includes('resourcequotas');
    const command = isUser(request?.from) && !isCharge && this.commandOf(request!.id);
    // A deleted pod's owners are needed to explain its deletion.
    if (object && !ledger.isLarge) ledger.objects.put(key, resource, object);
    const author = command ? onUserWrite(ledger, commit, command) : undefined;
    if (resource === 'leases') onLease(ledger, commit);
    else if (!ledger.isLarge) this.onObject(commit, author?.kind === 'import' ? undefined : author);
    if (ledger.unclosed.size > 0) this.check(false);
  }

  onProcess(process: Actor): void {
    if (this.ledger.unclosed.size > 0) onProcess(this.ledger, process);
  }

  /** `reading` is null if it was removed. */
  onReading(key: string, reading: Reading | null): void {
    if (reading?.type === 'autoscaler') onCalculation(this.ledger, reading);
    else if (key.endsWith('/@load') && (!reading || reading.type === 'load'))
      onLoadReading(this.ledger, key.slice(0, -'/@load'.length), reading);
    else if (!reading) this.ledger.calculations.delete(key.slice(0, key.lastIndexOf('/')));
  }

  onTally(tally: TallyRecord): void {
    countRequests(this.ledger, tally);
    onLoadTally(this.ledger, tally);
  }

  private onObject(commit: Commit, author: Action | undefined): void {
    const { ledger } = this;
    const { key, resource, object } = commit;
    const workload = ledger.objects.workloadOf(key);
    if (resource === 'pods') onPod(ledger, commit, author);
    if (!object) ledger.objects.put(key, resource, null);
    if (resource === 'pods') reviewOwners(ledger, commit, workload);
    else if (isWorkload(key)) onWorkload(ledger, commit, author);
    else if (resource === 'endpointslices') onEndpointSlice(ledger, commit);
    else if (ledger.unclosed.size === 0) return;
    else if (resource === 'services') onService(ledger, commit, author);
    else if (resource === 'nodes') onNodeWrite(ledger, commit);
  }

  /** Whether there has been any action. */
  get hasActed(): boolean {
    return this.ledger.lastId > 0;
  }

  private onMark(mark: MarkSpan): void {
    const { ledger, traits } = this;
    const { kind, method, about, actor, id } = mark;
    if (kind === 'command' || kind === 'fault') {
      const isOwn = actor === 'users/you';
      const params: ActionParams = isOwn ? (traits.isExperiment ? { isExperiment: true } : {}) : { isStorm: true };
      const isSetup = isOwn && (traits.isSetup === true || mark.params['withImport'] === true);
      if (kind === 'command') this.onCommandMark(mark, isSetup ? null : params);
      else if (!isSetup) this.beforeFault(method, about, params);
    }
    if (kind !== 'why' || ledger.unclosed.size === 0) return;
    if (method === 'kubelet.started-container')
      ledger.credit(followersOf(ledger, about), { kind: 'started', actor, object: about, span: id });
    else if (method === 'kubelet.killing')
      ledger.credit(
        // Without its runtime, a kubelet only tries.
        ledger.open(({ lostPods }) => lostPods.has(about) && !ledger.components.lacksRuntime(actor.split('/')[0]!)),
        { kind: 'stopped', actor, object: about, span: id },
      );
    else if (method === 'kube-proxy.synced') onRulesSynced(ledger, mark);
    else onNodeReason(ledger, mark);
    this.check(false);
  }

  /** `params` is null for a setup command. */
  private onCommandMark(mark: MarkSpan, params: ActionParams | null): void {
    const { ledger } = this;
    const { id, method, about, actor } = mark;
    const rate = /^traffic (\d+)\/s$/.exec(method)?.[1];
    if (rate !== undefined) {
      const [from, to] = [this.rates.get(about) ?? 0, Number(rate)];
      this.rates.set(about, to);
      if (params && from !== to) onTraffic(ledger, mark, from, to, params);
    } else if (/^(stand-in|behavior) /.test(method)) {
      if (!params) return;
      const action = ledger.begin('fault', { ...params, standIn: method, targets: about });
      ledger.credit([action], { kind: 'fault', actor });
    } else {
      const command = params && { mark: id, params: withTool(params, method), isImport: method === 'import' };
      // `latest` is only a guess at a request's command, so it has no line.
      this.latest = command && { ...command, line: undefined };
      this.remember(id, command && { ...command, line: isUsersLine(mark) ? method : undefined });
    }
    this.check(true);
  }

  /** The command that made a request. A timer in kubectl can break the chain of causes, which leaves the latest. */
  private commandOf(request: SpanId): Command | null {
    const { trace } = this.ledger.cluster.engine;
    let id = request;
    for (let steps = 0; id > 0 && !this.commands.has(id) && steps < MAX_CAUSES; steps++) id = trace.get(id)?.cause ?? 0;
    const command = this.commands.has(id) ? this.commands.get(id)! : this.latest;
    this.remember(request, command);
    return command;
  }

  private remember(span: SpanId, command: Command | null): void {
    this.commands.set(span, command);
    if (this.commands.size > MAX_KNOWN_SPANS) this.commands.delete(this.commands.keys().next().value!);
  }

  /** Settles, closes and sends the actions. Unless `isDue`, those with many pods wait for the next regular check. */
  private check(isDue: boolean): void {
    const { ledger } = this;
    const { nowUs } = ledger;
    if (isDue) this.checkAtUs = nowUs + CHECK_US;
    for (const action of ledger.unclosed) {
      const size = action.newPods.size + action.lostPods.size + action.subjects.length;
      if (!action.result && size > MAX_NAMED && (!isDue || nowUs < action.checkedUs + size * CHECK_US_PER_POD))
        continue;
      action.checkedUs = nowUs;
      if (!action.result) settle(ledger, action);
      const isClosed = action.result !== undefined && nowUs >= requestsEndUs(ledger, action);
      if (action.isDirty || isClosed) this.send(action.id, action.record(isClosed ? nowUs : undefined));
      action.isDirty = false;
      if (isClosed) this.close(action);
    }
  }

  private close(action: Action): void {
    this.ledger.unclosed.delete(action);
    if (this.closed.push(action.id) > KEPT_RECORDS) this.send(this.closed.shift()!, null);
  }
}

const isUsersLine = ({ actor, method, params }: MarkSpan): boolean =>
  actor === 'users/you' && !params?.['isSetup'] && /^(kubectl|k|helm) /.test(method);

const withTool = (params: ActionParams, line: string): ActionParams =>
  line.startsWith('helm ') ? { ...params, tool: 'Helm' } : params;

function reviewOwners({ claims }: Ledger, { object, before }: Commit, workload: string | undefined): void {
  const owner = ownerOf((object ?? before)!);
  if (owner) claims.review(owner, !before);
  if (workload && workload !== owner) claims.review(workload);
}

function outcomeOf(action: Action, hasGivenUp: boolean): ActionResult['outcome'] {
  if (hasGivenUp || action.evictions.size > 0 || (action.hasLostNewPod && action.newPods.size === 0)) return 'failed';
  return action.params['repairedUs'] === undefined ? 'done' : 'repaired';
}

/** Finds what the action waits for, and gives it a result if there is nothing. */
function settle(ledger: Ledger, action: Action): void {
  const isOwn = /^(create|rollout|rollback)$/.test(action.kind) && ledger.nowUs > action.holdUntilUs;
  const failed = isOwn ? [...action.workloads].map((key) => ledger.objects.get(key)).find(hasFailed) : undefined;
  const hasGivenUp = failed !== undefined;
  if (failed) action.params = { ...action.params, gaveUp: failed.kind };
  const needs = hasGivenUp
    ? undefined
    : (nodeWaitBeforePods(ledger, action) ??
      podWait(ledger, action) ??
      nodeWaitAfterPods(ledger, action) ??
      loadWait(ledger, action));
  if (!deepEqual(needs, action.wait)) [action.wait, action.isDirty] = [needs, true];
  if (needs !== undefined || ledger.nowUs < action.holdUntilUs) return;
  endLoad(ledger, action);
  if (action.evictions.size > 0) action.params = { ...action.params, refused: action.evictions.size };
  ledger.finish(action, outcomeOf(action, hasGivenUp));
}
