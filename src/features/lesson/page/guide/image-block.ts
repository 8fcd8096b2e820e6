import { createElement } from 'react';
import type { Block } from '../../../../app/guide/document/model.ts';
import { lazy } from '../../../../app/ui/lazy.tsx';
import { imageUrlOf, type Images } from '../../logic/format/images.ts';
import type { ImageBlock } from '../../logic/lesson.ts';
import { editorTexts } from '../../text/index.ts';

const LessonImage = lazy(() => import('./LessonImage.tsx').then((module) => module.LessonImage), {
  needs: [editorTexts],
});

/** The guide's block for an image in a lesson's text. */
export const imageBlock = ({ name, alt }: ImageBlock, images: Images): Extract<Block, { kind: 'figure' }> => ({
  kind: 'figure',
  content: createElement(LessonImage, { name, alt, url: imageUrlOf(name, images) }),
});
