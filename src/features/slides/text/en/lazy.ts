export { present } from './present.ts';
export { presenter } from './presenter.ts';
export { slides } from './slides.ts';
export { teachSlides } from './teach.ts';
