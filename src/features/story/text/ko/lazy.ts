export { requestSteps } from './request-steps.ts';
export { stories } from './stories.ts';
export { storyQuestions, storySteps } from './story-steps.ts';
