import { User } from 'lucide-react';
import type { GrantReport, RequestReport, WebhookReport } from '../../../protocol/index.ts';
import { translate } from '../../i18n/index.ts';
import type { Rect } from '../drawing/model.ts';
import { across, CARD, drawBadge, LABEL } from '../drawing/parts.ts';
import { Sheet } from '../drawing/sheet.ts';
import { hasFailed } from './request.ts';

const GRANT_HEIGHT = 56;
const LINK = 18;

/** Draws a binding or a role as a document. Without a kind, it's the empty place where one is missing. */
function drawDocument(sheet: Sheet, box: Rect, [kind, name, rules]: readonly [string, string, string?]): void {
  sheet.thing({ ...box, name: `${kind} ${name}`.trim(), description: rules ?? '' }, () => {
    sheet.shape('document', box, kind ? CARD : { stroke: 'bad-fill', dashed: true });
    const text = { x: box.x + 7, maxWidth: box.width - 16, size: 12 } as const;
    sheet.text(kind, { ...text, y: box.y + 2, paint: 'ink-soft' });
    sheet.text(name, { ...text, y: box.y + 17, bold: true, mono: kind !== '', paint: kind ? 'ink' : 'bad' });
    sheet.text(rules ?? '', { ...text, y: box.y + 33, mono: true });
  });
}

/** Draws user → binding → role. Returns its height. */
function drawChain(sheet: Sheet, { user, grants }: RequestReport, { x, y, width }: Omit<Rect, 'height'>): number {
  const t = translate('controlPlaneView');
  const userWidth = Math.min(110, width * 0.2);
  const rest = Math.min(420, width - userWidth - 2 * LINK);
  sheet.thing({ x, y, width: userWidth, height: 52, name: `${t('rbac.user')} ${user}` }, () => {
    sheet.icon(User, { x: x + userWidth / 2 - 14, y: y + 2 }, 28, 'accent');
    const name = user.slice(user.lastIndexOf(':') + 1);
    sheet.text(name, { x: x + userWidth / 2, y: y + 33, align: 'center', maxWidth: userWidth, ...LABEL });
  });
  const rows: readonly (GrantReport | undefined)[] = grants.length > 0 ? grants : [undefined];
  rows.forEach((grant, at) => {
    const binding = { x: x + userWidth + LINK, y: y + at * GRANT_HEIGHT, width: rest * 0.45, height: 51 };
    const role = { ...binding, x: binding.x + binding.width + LINK, width: rest * 0.55 };
    const style = { stroke: grant ? 'accent' : 'bad-fill', dashed: !grant, arrow: true } as const;
    sheet.line(
      [
        { x: x + userWidth - 6, y: y + 24 },
        { x: binding.x - 1, y: binding.y + 24 },
      ],
      style,
    );
    sheet.line(across(role.y + 24, role.x - LINK, role.x - 1), style);
    drawDocument(sheet, binding, grant ? [grant.binding.kind, grant.binding.name] : ['', t('rbac.noBinding')]);
    const rules = grant?.rules?.join('; ') ?? t('rbac.missing');
    drawDocument(sheet, role, grant ? [grant.role.kind, grant.role.name, rules] : ['', t('rbac.noRole')]);
    sheet.say(
      grant
        ? `${t('rbac.chain', { user, binding: grant.binding.name, role: grant.role.name })} ${rules}`
        : t('rbac.noBinding'),
    );
  });
  return rows.length * GRANT_HEIGHT;
}

/** Draws a webhook, and how the call to its Service ended. Returns the height. */
function drawWebhook(sheet: Sheet, webhook: WebhookReport, { x, y, width }: Omit<Rect, 'height'>): number {
  const t = translate('controlPlaneView');
  const { stage, name, target, failurePolicy, timeoutSeconds: seconds, outcome } = webhook;
  const isFailed = outcome !== 'allowed' && outcome !== 'waiting';
  const stroke = isFailed ? 'bad-fill' : 'accent';
  const hook = { x, y, width: Math.min(230, (width - LINK) * 0.56), height: 51 };
  const server = { ...hook, x: x + hook.width + LINK, width: Math.min(200, width - LINK - hook.width) };
  const [, namespace, service] = /^services\/(.*)\/(.*)$/.exec(target) ?? [];
  drawDocument(sheet, hook, [t(`webhook.${stage}`), name, `failurePolicy: ${failurePolicy}`]);
  sheet.line(across(y + 24, server.x - LINK, server.x - 1), { stroke, dashed: isFailed, arrow: true });
  drawDocument(sheet, server, service ? ['Service', service, `-n ${namespace}`] : ['URL', target]);
  const result = t(`webhook.${outcome}`, { seconds });
  const isSkipped = isFailed && failurePolicy === 'Ignore';
  const verdict = isSkipped ? t('webhook.skipped', { result }) : result;
  const tone = outcome === 'allowed' ? 'ok' : isFailed && !isSkipped ? 'bad' : 'wait';
  drawBadge(sheet, verdict, tone, { x, y: y + GRANT_HEIGHT, maxWidth: width });
  sheet.say(`${t(`webhook.${stage}`)} ${name}: ${verdict}`);
  return GRANT_HEIGHT + 25;
}

/** Draws at most `most` calls, starting with those that hold up the request. Returns the height. */
function drawWebhooks(sheet: Sheet, all: readonly WebhookReport[], area: Omit<Rect, 'height'>, most: number): number {
  const rank = ({ outcome, failurePolicy }: WebhookReport): number =>
    outcome === 'allowed' ? 2 : Number(failurePolicy === 'Ignore');
  const shown = [...all].sort((a, b) => rank(a) - rank(b)).slice(0, most);
  sheet.omit('details', all.length - shown.length);
  return shown.reduce((height, one) => height + drawWebhook(sheet, one, { ...area, y: area.y + height }), 0);
}

function drawMessage(sheet: Sheet, report: RequestReport, { x, y, width }: Omit<Rect, 'height'>, most: number): number {
  const t = translate('controlPlaneView');
  const isToken = report.refusedAt === 'authentication';
  const message = isToken ? t('refusal.token') : (report.message ?? '');
  const font = { size: 12, mono: !isToken } as const;
  const all = sheet.wrap(message, width, font);
  const lines = all.length > most ? [...all.slice(0, most - 1), all.slice(most - 1).join(' ')] : all;
  sheet.omit('details', Number(all.length > most));
  lines.forEach((line, at) => sheet.text(line, { x, y: y + at * 16, maxWidth: width, ...font }));
  sheet.say(message);
  return lines.length * 16;
}

/** Whether there is more to say about a request than its stages do: why it failed, or its role or webhooks. */
export const hasReason = (report: RequestReport | undefined): report is RequestReport =>
  hasFailed(report) || report?.webhooks !== undefined || (report?.grants.length ?? 0) > 0;

/** Draws why a request failed or was authorized, on a card with about this many `lines` of text. Returns its bottom. */
export function drawReason(sheet: Sheet, report: RequestReport, card: Omit<Rect, 'height'>, lines: number): number {
  const t = translate('controlPlaneView');
  const { refusedAt, plugin, verb, resource, subresource, namespace } = report;
  const inner = { x: card.x + 12, y: card.y + 6, width: card.width - 24 };
  const drawContent = (on: Sheet): number => {
    let { y } = inner;
    if (hasFailed(report)) {
      const stage =
        refusedAt && t(`stage.${refusedAt}`) + (plugin && !plugin.endsWith('Webhook') ? ` (${plugin})` : '');
      const title = stage ? t('refusal.by', { stage }) : t('refusal.failed');
      y += on.paragraph(title, { x: inner.x, y, maxWidth: inner.width, size: 15, bold: true, paint: 'bad' }) + 4;
      on.say(title);
    }
    if (report.webhooks && (!hasFailed(report) || plugin?.endsWith('Webhook'))) {
      y += drawWebhooks(on, report.webhooks, { ...inner, y: y + 2 }, Math.ceil(lines / 6));
      return hasFailed(report) && lines > 6 ? y + 2 + drawMessage(on, report, { ...inner, y: y + 2 }, lines) : y;
    }
    const isDenied = refusedAt === 'authorization' && report.user !== '';
    if (!isDenied && hasFailed(report)) return y + drawMessage(on, report, { ...inner, y }, lines);
    const grants = report.grants.slice(0, Math.ceil(lines / 3));
    on.omit('rules', report.grants.length - grants.length);
    y += drawChain(on, { ...report, grants }, { ...inner, y: y + 2 }) + 3;
    const action = `${verb} ${resource}${subresource && `/${subresource}`}${namespace && ` -n ${namespace}`}`;
    const verdict = t(isDenied ? 'rbac.denies' : 'rbac.allows', { action });
    drawBadge(on, verdict, isDenied ? 'bad' : 'ok', { x: inner.x, y, maxWidth: inner.width });
    on.say(verdict);
    return y + 20;
  };
  // The card is behind its content, so a first pass on another sheet measures that.
  const bottom = drawContent(new Sheet(sheet.room)) + 8;
  sheet.shape('box', { ...card, height: bottom - card.y }, hasFailed(report) ? { ...CARD, stroke: 'bad-fill' } : CARD);
  drawContent(sheet);
  return bottom;
}
