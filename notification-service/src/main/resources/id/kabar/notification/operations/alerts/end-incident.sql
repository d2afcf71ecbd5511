-- The resolution was dropped while it was being posted. The channel shows it, so the incident must begin again.
update incident
set open = false, differs_since = null
where alert = :alert and message is null
