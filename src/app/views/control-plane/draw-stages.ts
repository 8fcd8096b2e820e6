import {
  Check,
  FileText,
  IdCard,
  KeyRound,
  ListChecks,
  PencilLine,
  ShieldCheck,
  X,
  type LucideIcon,
} from 'lucide-react';
import type { RequestReport, RequestStage } from '../../../protocol/index.ts';
import { translate } from '../../i18n/index.ts';
import { squareAt } from '../../kit/look/geometry.ts';
import type { Tone } from '../../ui/index.ts';
import type { Font, Paint, Point, Rect, Thing } from '../drawing/model.ts';
import { ARROW, badgeWidth, down, drawBadge, drawComponent, drawSign, IDLE, LABEL, NOTE } from '../drawing/parts.ts';
import type { Sheet } from '../drawing/sheet.ts';
import { hasFailed, isRead, STAGES, stageState, type LatestRequest, type StageState } from './request.ts';

const ICONS: Readonly<Record<RequestStage, LucideIcon>> = {
  authentication: IdCard,
  authorization: KeyRound,
  mutating: PencilLine,
  validation: ListChecks,
  validating: ShieldCheck,
};
const INKS: Readonly<Partial<Record<StageState, Paint>>> = { passed: 'ok', refused: 'bad' };
const SERVER = 'kube-apiserver';
const COMMAND_HEIGHT = 26;
const TITLE_HEIGHT = 31;
const ROW_HEIGHT = 25;

/** Draws the command line as a terminal's prompt, leaving `reserved` pixels free at its end. Returns its bottom. */
export function drawCommand(sheet: Sheet, { line }: LatestRequest, reserved = 0): number {
  const t = translate('controlPlaneView');
  const box = { x: 0, y: 0, width: sheet.room.width, height: COMMAND_HEIGHT };
  const description = line || t('command.none');
  sheet.thing({ ...box, name: t('command.name'), description }, () => {
    sheet.shape('box', box, { fill: 'well', radius: 7 });
    const at = { x: 10, y: 5, maxWidth: box.width - 20 - reserved, size: 12, paint: 'ink' } as const;
    sheet.text(line ? `$ ${line}` : description, { ...at, mono: line !== '' });
  });
  sheet.say(`${t('command.name')}: ${description}`);
  return COMMAND_HEIGHT;
}

function resultOf(report: RequestReport | undefined, stage: RequestStage): string {
  const t = translate('controlPlaneView');
  const state = stageState(report, stage);
  const outcomes = report?.webhooks?.filter((one) => one.stage === stage).map(({ outcome }) => outcome) ?? [];
  if (outcomes.includes('waiting')) return t('webhook.calling');
  if (state === 'refused' && report?.plugin?.endsWith('Webhook')) return t('webhook.failed');
  if (!report || state === 'idle') return '';
  if (state !== 'passed') return (state === 'refused' && report.plugin) || t(`result.${state}`);
  const { user, isSuperuser, grants, mutatedBy } = report;
  if (stage === 'authentication') return user.replace('system:serviceaccount:', '');
  if (stage === 'authorization') return isSuperuser ? 'system:masters' : (grants[0]?.role.name ?? t('result.allowed'));
  if (stage !== 'mutating') return t(stage === 'validation' ? 'result.valid' : 'result.allowed');
  return mutatedBy.length > 0 ? t('result.changed', { count: mutatedBy.length }) : t('result.unchanged');
}

/** The response in a few words, such as `403 Forbidden`. */
export function outcomeOf({ report, isReceived, server }: LatestRequest): readonly [string, Tone] {
  const t = translate('controlPlaneView');
  if (server?.state !== 'running') return [t('outcome.down'), 'bad'];
  if (!report) return [t(isReceived ? 'outcome.received' : 'outcome.idle'), 'done'];
  if (report.webhooks?.some(({ outcome }) => outcome === 'waiting')) return [t('webhook.calling'), 'wait'];
  if (report.code === undefined)
    return [t(report.passed.includes('authorization') ? 'outcome.waitingForEtcd' : 'outcome.waiting'), 'wait'];
  const word = report.reason || (hasFailed(report) ? t('outcome.failed') : report.code === 201 ? 'Created' : 'OK');
  return [`${report.code} ${word}`, hasFailed(report) ? 'bad' : 'ok'];
}

/** Draws a stage as a checkpoint: its icon in a ring, with a check mark or a cross once it has decided. */
function drawGate(sheet: Sheet, stage: RequestStage, state: StageState, { x, y }: Point, size: number): void {
  const tone = state === 'passed' ? 'ok' : state === 'refused' ? 'bad' : undefined;
  const ring = squareAt({ x, y }, size);
  sheet.shape('pill', ring, { fill: 'card' });
  sheet.shape(
    'pill',
    ring,
    tone ? { fill: `${tone}-soft`, stroke: `${tone}-fill`, strokeWidth: 2 } : { stroke: 'edge-strong', dashed: true },
  );
  const isLarge = size > 30;
  const icon = isLarge || !tone ? ICONS[stage] : tone === 'ok' ? Check : X;
  sheet.icon(icon, { x: x - size * 0.28, y: y - size * 0.28 }, size * 0.56, INKS[state] ?? 'ink-soft');
  if (!tone || !isLarge) return;
  drawSign(sheet, tone === 'ok' ? Check : X, { x: x + size / 2 - 3, y: y + size / 2 - 6 }, 16, { fill: tone });
}

/** A gate already shows that it was passed, so only a refusal's words stand out. */
const resultLook = (state: StageState): Font & { readonly paint: Paint } =>
  state === 'refused' ? { ...LABEL, paint: 'bad' } : { size: 12, paint: state === 'passed' ? 'ink' : 'ink-soft' };

function explained(sheet: Sheet, report: RequestReport | undefined, stage: RequestStage, box: Rect, draw: () => void) {
  const t = translate('controlPlaneView');
  const plugins = stage === 'mutating' ? (report?.mutatedBy.join(', ') ?? '') : '';
  const result = plugins ? t('result.changedBy', { plugins }) : resultOf(report, stage);
  const name = t(`stage.${stage}`);
  sheet.thing(
    { ...box, name, part: `stage/${stage}`, description: `${t(`question.${stage}`)} ${result}`.trim() },
    draw,
  );
  if (result) sheet.say(`${name}: ${result}`);
}

/** Draws the request's path through the gates, solid as far as it got. Returns the index of the gate where it stopped. */
function drawTrack(sheet: Sheet, report: RequestReport | undefined, points: readonly Point[]): number {
  const stop = STAGES.findIndex((stage) => !['passed', 'skipped'].includes(stageState(report, stage)));
  const reached = !report ? 0 : stop < 0 ? points.length : stop + 2;
  sheet.line(points.slice(Math.max(0, reached - 1)), { stroke: 'edge-strong', dashed: true });
  sheet.line(points.slice(0, reached), { ...ARROW, arrow: stop < 0 });
  return stop;
}

function drawAcross(sheet: Sheet, report: RequestReport | undefined, area: Rect, hasQuestions: boolean): void {
  const t = translate('controlPlaneView');
  const width = area.width / STAGES.length;
  const y = area.y + area.height - 42;
  const centers = STAGES.map((_, at) => ({ x: area.x + (at + 0.5) * width, y }));
  const stop = drawTrack(sheet, report, [{ x: area.x + 4, y }, ...centers, { x: area.x + area.width - 6, y }]);
  STAGES.forEach((stage, at) => {
    const state = stageState(report, stage);
    const text = { x: centers[at]!.x, align: 'center', maxWidth: width - 4 } as const;
    explained(sheet, report, stage, { ...area, x: area.x + at * width, width }, () => {
      // The long names have short neighbors, so they can use the gap between the columns.
      sheet.text(t(`stage.${stage}`), {
        ...text,
        maxWidth: width,
        y: area.y,
        bold: true,
        size: width < 160 ? 12 : 13,
      });
      if (hasQuestions) sheet.text(t(`question.${stage}`), { ...text, y: area.y + 17, ...NOTE });
      drawGate(sheet, stage, state, centers[at]!, 36);
      sheet.text(resultOf(report, stage), { ...text, y: y + 21, ...resultLook(state) });
    });
  });
  if (!report) return;
  const x = stop < 0 ? area.x + area.width - 42 : centers[stop]!.x - 54;
  sheet.shape('box', { x, y: y - 13, width: 24, height: 26 }, { fill: 'accent', radius: 5 });
  sheet.icon(FileText, { x: x + 4, y: y - 8 }, 16, 'on-accent');
  if (report.refusedAt)
    sheet.shape('box', { x: x + 26, y: y - 19, width: 6, height: 38 }, { fill: 'bad-fill', radius: 2 });
}

function drawDown(sheet: Sheet, report: RequestReport | undefined, area: Rect): void {
  const t = translate('controlPlaneView');
  const x = area.x + 18;
  const centers = STAGES.map((_, at) => ({ x, y: area.y + (at + 0.5) * ROW_HEIGHT }));
  drawTrack(sheet, report, [{ x, y: area.y - 2 }, ...centers]);
  STAGES.forEach((stage, at) => {
    const state = stageState(report, stage);
    const box = { ...area, y: area.y + at * ROW_HEIGHT, height: ROW_HEIGHT };
    explained(sheet, report, stage, box, () => {
      drawGate(sheet, stage, state, centers[at]!, 20);
      const name = sheet.text(t(`stage.${stage}`), { x: x + 18, y: box.y + 4, bold: true });
      const result = { x: box.x + box.width - 6, y: box.y + 5, maxWidth: box.width - name.width - 52 };
      sheet.text(resultOf(report, stage), { ...result, align: 'end', ...resultLook(state) });
    });
  });
}

/** How much of the stages to draw: small marks in the title, a list, gates, or gates with a description of each check. */
export type Detail = 'folded' | 'list' | 'gates' | 'questions';

const serverThing = ({ server }: LatestRequest): Pick<Thing, 'name' | 'target'> => ({
  name: SERVER,
  ...(server && { target: { kind: 'actor', key: server.id } }),
});

/** Draws the API server's card, with the request and its outcome in the header. */
function drawCard(sheet: Sheet, request: LatestRequest, box: Rect, detail: Detail): void {
  const { report, server } = request;
  const [outcome, tone] = outcomeOf(request);
  const action = report
    ? `${report.verb} ${[report.resource, report.name, report.subresource].filter(Boolean).join('/')}`
    : '';
  const y = box.y + 6;
  const width = sheet.widthOf(SERVER, { bold: true }) + 32;
  const state = server?.state !== 'running' ? 'stopped' : detail === 'folded' ? 'running' : 'subject';
  drawComponent(sheet, SERVER, box, { state, header: { ...serverThing(request), description: outcome, width } });
  const right = box.width - badgeWidth(sheet, outcome, tone) - 16;
  drawBadge(sheet, outcome, tone, { x: box.width - 8, y: y - 1, align: 'end' });
  const marksWidth = detail === 'folded' && right - width > 120 ? STAGES.length * 24 : 0;
  if (marksWidth > 0)
    STAGES.forEach((stage, at) => {
      const mark = { x: right - marksWidth + at * 24, y: y - 1, width: 20, height: 20 };
      explained(sheet, report, stage, mark, () =>
        drawGate(sheet, stage, stageState(report, stage), { x: mark.x + 10, y: y + 9 }, 20),
      );
    });
  const maxWidth = right - marksWidth - width - 16;
  if (maxWidth > 100) sheet.text(action, { x: width + 10, y, maxWidth, mono: true, size: 12 });
  sheet.say(`${SERVER}: ${[action, outcome].filter(Boolean).join(', ')}`);
}

/** Draws the API server with the request on its way through the stages. Returns its bottom. */
export function drawServer(sheet: Sheet, request: LatestRequest, top: number, detail: Detail): number {
  const { width } = sheet.room;
  const body = { folded: 0, list: STAGES.length * ROW_HEIGHT, gates: 80, questions: 98 }[detail];
  const box = { x: 0, y: top + 8, width, height: TITLE_HEIGHT + body + 3 };
  if (request.line) sheet.line(down(22, top, box.y));
  drawCard(sheet, request, box, detail);
  const area = { x: 4, y: box.y + TITLE_HEIGHT, width: width - 8, height: body };
  if (detail === 'list') drawDown(sheet, request.report, area);
  else if (detail !== 'folded') drawAcross(sheet, request.report, area, detail === 'questions');
  return box.y + box.height;
}

/** Draws what the request did in etcd, on the link between the two. */
export function drawStorageLink(sheet: Sheet, { report }: LatestRequest, from: Point, length: number): void {
  const t = translate('controlPlaneView');
  const points = down(from.x, from.y, from.y + length);
  const isUsed = report?.code !== undefined && !hasFailed(report) && !report.isDryRun;
  if (isUsed) sheet.line(isRead(report) ? points.reverse() : points, ARROW);
  else sheet.line(points, IDLE);
  if (report?.code === undefined || (report.code >= 500 && !report.refusedAt)) return;
  const what = isUsed ? (isRead(report) ? 'read' : 'write') : hasFailed(report) ? 'nothing' : 'dryRun';
  const at = { x: from.x + 10, y: from.y + (length - 18) / 2 };
  sheet.text(t(`outcome.${what}`), { ...at, ...LABEL, paint: isUsed ? 'accent' : 'ink-soft' });
  sheet.say(`etcd: ${t(`outcome.${what}`)}`);
}

/** Draws the API server without a request, at the top. Returns the bottom. */
export function drawServerName(sheet: Sheet, request: LatestRequest): number {
  const box = { x: sheet.room.width / 2 - 72, y: 1, width: 144, height: 28 };
  const state = request.server?.state === 'running' ? 'running' : 'stopped';
  sheet.thing({ ...box, ...serverThing(request) }, () => drawComponent(sheet, SERVER, box, { state }));
  return box.y + box.height;
}
