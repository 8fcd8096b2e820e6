import { useTexts } from '../../i18n/index.ts';
import { store } from '../../state/index.ts';
import { Button, Glyph, Icon, Menu, useKeyBindings, type MenuItem } from '../../ui/index.ts';
import { compact, type Action } from '../document/model.ts';
import type { Footer, MenuGroup, OpeningFooter } from './model.ts';

/** The footer is about the present, even while the stage shows a step's moment. */
function perform(run: Action['run']): void {
  store().stepView.leave();
  run?.();
}

/** One primary action, one quiet one, and ⋯ for the rest. */
export function StatusFooter({ footer }: { readonly footer: Footer | OpeningFooter }) {
  const { primary, quiet, more = [], sign, links }: Footer & Partial<OpeningFooter> = footer;
  const quiets = compact(...(links ?? [quiet]));
  const groups = more.filter(({ actions }) => actions.length > 0);
  const withKey = compact(primary, quiet, ...groups.flatMap(({ actions }) => actions)).find((one) => one.shortcut);
  useKeyBindings('page', withKey ? { [withKey.shortcut!]: () => perform(withKey.run) } : {});
  return (
    <div className={links ? 'status__footer status__footer--opening' : 'status__footer'}>
      {primary?.description && <p className="guide__note">{primary.description}</p>}
      {primary && actionButton(primary, 'primary')}
      {quiets.map((action) => actionButton(action, 'quiet'))}
      {groups.length > 0 && <More groups={groups} sign={sign} />}
    </div>
  );
}

/** Another action gets a new button, so that neither a click that has begun nor a double click can land on it. */
const actionButton = ({ label, run, icon, shortcut, description }: Action, look: 'primary' | 'quiet') => (
  <Button
    key={label}
    look={look}
    data-focus={look === 'primary' || undefined}
    aria-keyshortcuts={shortcut}
    title={shortcut && look === 'primary' ? `${label} (${shortcut.toUpperCase()})` : description}
    onClick={({ detail }) => detail > 1 || perform(run)}
  >
    {icon && look === 'primary' && <Icon name={icon} />}
    {label}
  </Button>
);

function itemsOf({ label, actions, isFolded }: MenuGroup, group: number): MenuItem[] {
  const items = actions.map(({ label: text, description, run }, index): MenuItem => {
    const id = `${group} ${index} ${text}`;
    return { id, label: text, ...(description && { description }), onSelect: () => perform(run) };
  });
  if (label === undefined) return items;
  return isFolded ? [{ kind: 'menu', id: label, label, items }] : [{ kind: 'label', id: label, label }, ...items];
}

function More({ groups, sign }: { readonly groups: readonly MenuGroup[]; readonly sign: Footer['sign'] }) {
  const { t } = useTexts('guide');
  const items = groups.flatMap((group, index): MenuItem[] => [
    { kind: 'separator', id: String(index) },
    ...itemsOf(group, index),
  ]);
  const [problems, tone] = [sign && t('moreProblems', { count: sign.count }), sign?.isUrgent ? 'bad' : 'wait'] as const;
  return (
    <Menu items={items.slice(1)} align="end">
      <Button
        look="quiet"
        className={`status__more ${sign ? `tone--${tone}` : ''}`}
        aria-label={compact(t('moreActions'), problems).join(', ')}
        title={problems ?? t('moreActions')}
      >
        {sign && <Glyph tone={tone} />}
        {sign && <span>{problems}</span>}
        <Icon name="more" />
      </Button>
    </Menu>
  );
}
