// People's steps on dead letters, in words.
import { inWords, markOwn } from '../format.js';

const ACTIONS = {
  SHOW: 'viewed the customer data', REPLAY: 'replayed it', REPLAY_FILTER: 'replayed it', REDRIVE: 'replayed it automatically',
  DISCARD: 'discarded it', DISCARD_FILTER: 'discarded it', CANCEL: 'cancelled a replay', ARRIVED: 'confirmed that it arrived',
};

export const actionInWords = (letter, action) => letter.handled && action.startsWith('DISCARD') ? 'marked it as handled' : ACTIONS[action] ?? inWords(action);

const changesOf = ({ history }) => history.filter(({ action }) => !['SHOW', 'REDRIVE'].includes(action));

const stepInWords = (letter, { operator, action }, account) => `${markOwn(operator, operator === account)} ${actionInWords(letter, action)}`;

/**
 * Names the new steps of a dead letter, but not that of this request. It may be any of them, because others can act before `after` is read.
 * @param [own] this request's action, unless it was rejected
 */
export function otherSteps(before, after, account, own) {
  const steps = changesOf(after).filter(({ at }) => !before.history.some(known => known.at === at));
  const ownStep = steps.findLast(({ operator, action }) => operator === account && action === own);
  const others = steps.filter(step => step !== ownStep).map(step => stepInWords(after.letter, step, account));
  return others.length > 0 ? `Other steps: ${others.join('; ')}.` : '';
}

/**
 * The same for some of the dead letters of a bulk action.
 * @param [since] when they were counted; by default, their last failure
 * @param changed whether this request has changed any, so that the account's steps may be its own
 */
export function otherStepsOfMany(details, since, account, changed) {
  const steps = details.flatMap(each => changesOf(each)
      .filter(({ at, operator }) => new Date(at) >= new Date(since ?? each.letter.lastFailedAt) && !(changed && operator === account))
      .map(step => ({ id: each.letter.id, text: stepInWords(each.letter, step, account) })));
  const others = [...Map.groupBy(steps, step => step.text)].map(
      ([text, alike]) => `${text} (dead letter${alike.length > 1 ? 's' : ''} ${alike.map(step => step.id).join(', ')})`);
  return others.length > 0 ? `Other steps include: ${others.join('; ')}.` : '';
}
