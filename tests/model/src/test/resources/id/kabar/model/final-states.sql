-- In the ledger, SENT is final, and ERASED can become only SENT.
-- A sequence records a violation, because it survives the rollback of a statement whose error the service catches.
-- Backups cover only the schema public, and a restore fires no trigger.
create schema model;
create sequence model.forbidden_transitions;

create function model.reject_transition() returns trigger language plpgsql security definer as $$
begin
  perform nextval('model.forbidden_transitions');
  raise 'Email % must not change from % to %', old.event_id, old.state, new.state;
end $$;

create trigger final_states before update on processed_event for each row
when (old.state in ('SENT', 'ERASED') and new.state not in (old.state, 'SENT'))
execute function model.reject_transition();
