// The responses that the support page reads; docs/reference/notification-api.md describes them. Only tsc loads this file.

/**
 * @typedef {object} Order an order, or a standalone email, with its history
 * @property {string} orderId
 * @property {string | null} kind
 * @property {string | null} key
 * @property {string | null} reference
 * @property {string} verdict
 * @property {string | null} status
 * @property {string | null} orderNumber
 * @property {number | null} totalAmount
 * @property {string | null} currency
 * @property {string | null} brand
 * @property {string | null} customer
 * @property {string | null} dataExpiredAt
 * @property {Email[]} emails
 * @property {Step[]} steps
 * @property {{email: string | null, why: string}[]} waits
 * @property {string | null} note
 * @property {number} [resent]
 * @property {boolean} [unchanged]
 * @property {boolean} [addressReplaced]
 */

/**
 * @typedef {object} Email
 * @property {string | null} id
 * @property {string} kind
 * @property {string | null} key
 * @property {boolean} message
 * @property {string | null} subject
 * @property {string | null} otherRecipient
 * @property {string | null} dataExpiredAt
 * @property {Attachment[]} attachments
 * @property {string} state
 * @property {string} situation
 * @property {string} label
 * @property {boolean} needsAttention
 * @property {boolean} handled
 * @property {boolean} beforeCorrection
 * @property {boolean} duringCorrection
 * @property {boolean} mayHaveArrived
 * @property {string} summary
 * @property {string | null} until
 * @property {string[]} actions
 * @property {number | null} deadLetter
 * @property {string | null} resendOf
 * @property {string | null} copyOf
 * @property {boolean} ccOrBcc
 * @property {boolean} secret
 * @property {boolean} private
 * @property {boolean} redirected
 * @property {string | null} resentTo
 * @property {string | null} replacedBy
 * @property {string | null} messageId
 * @property {string | null} rowAt
 */

/** @typedef {{name: string | null, contentType: string, available: boolean}} Attachment */
/** @typedef {{at: string, step: string, text: string, plain: string | null, email: string | null, detail: string | null, by: string | null}} Step */
/** @typedef {{subject: string, text: string, html: string, attachments: Attachment[], message: boolean, images: Record<string, string>}} Preview */

/**
 * @typedef {object} ListedEmail
 * @property {string} id
 * @property {string} orderId
 * @property {string} at
 * @property {string} kind
 * @property {string} [orderNumber]
 * @property {string} [key]
 * @property {string} [reference]
 * @property {boolean} message
 * @property {boolean} private
 * @property {string | null} subject
 * @property {string} [recipient]
 * @property {boolean} copy
 * @property {boolean} ccOrBcc
 * @property {boolean} resend
 * @property {boolean} [incomplete]
 * @property {string} situation
 * @property {string} label
 * @property {boolean} needsAttention
 * @property {boolean} handled
 * @property {boolean} beforeCorrection
 * @property {boolean} duringCorrection
 */

/** @typedef {{id: number, canBeHandled: boolean, kind: string, orderNumber?: string, orderId?: string, reference?: string, emailReference?: string, at: string, summary: string, detail: string}} RejectedReport */
/** @typedef {{emails: ListedEmail[], next?: string, note?: string, rejectedReports?: RejectedReport[] | null, storedKinds: string[]}} EmailPage */
/** @typedef {{id: string, orderNumber?: string, kind?: string, key?: string, reference?: string, recipient?: string, at: string, matchedBy: string, exact: boolean, latest?: ListedEmail, mostUrgent?: ListedEmail | null, pruned?: boolean}} Match */
/** @typedef {{matches: Match[], rejectedReports: RejectedReport[], more: boolean, moreOtherDomains: boolean, moreRejectedReports: boolean, otherDomains: Match[], partialAddresses: boolean}} SearchResult */

export {};
