import { translate, type Language } from '../../../app/i18n/index.ts';
import type { Choice } from '../../../app/shell/palette/choice.ts';
import { roles } from '../logic/roles.ts';
import { canPlay, currentRoles, switchRoles } from './played.ts';

/** Takes over each component, or hands it back. */
export function roleChoices(language: Language): Choice[] {
  const t = translate('roleMenu', language);
  return (canPlay() ? roles : []).map((role) => {
    const isPlayed = currentRoles().includes(role);
    const alias = t(isPlayed ? 'handBack' : 'takeOver');
    const run = (): void => void switchRoles([role], !isPlayed);
    return { id: `change role ${role}`, group: 'change', label: `${alias}: ${t(role)}`, alias, run };
  });
}
