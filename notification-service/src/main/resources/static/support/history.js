// The steps of an email or an order: in plain words, and in full behind "Details".
import { definitions, element } from '../dom.js';
import { capitalized, shortTime, time } from '../format.js';

/** @import { Step } from './types.js' */

/** @param {Step[]} steps */
export const plainHistory = steps => element('ol', 'steps',
    ...steps.flatMap(({ at, plain }) => plain ? [element('li', '', shortTime(at), element('span', '', capitalized(plain)))] : []));

/**
 * @param {string} id
 * @param {Parameters<typeof definitions>[0]} facts
 * @param {Step[]} steps
 */
export function technicalDetails(id, facts, steps, name = 'Details') {
  const summary = element('summary', '', name);
  summary.id = `${id}-summary`;
  const details = element('details', 'technical', summary, definitions(facts), element('ol', 'steps',
      ...steps.map(({ at, text, detail }) => element('li', '', time(at), element('span', '', text, detail ? ` (${detail})` : '')))));
  details.id = id;
  return details;
}
