export { clockText, formatDuration, formatNumber, formatSpan, formatVirtual } from './clock.ts';
export { addTexts, glossaryTexts, terminalDialogTexts, textBundle, type PageTexts } from './texts.ts';
export { changeLanguage, currentLanguage, loadTexts, messagesOf, translate, useLanguage, useTexts } from './texts.ts';
export type { Language, Translate } from './texts.ts';
export { fillIn, whyExactly, whyText, type WhyParams } from './why.ts';
export { withParticles } from '../../protocol/korean/particles.ts';
export type { TextBundle } from './texts.ts';
