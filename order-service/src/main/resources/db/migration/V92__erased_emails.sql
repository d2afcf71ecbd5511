-- erased_order also lists requested emails whose recipient was erased: order_id is then the email's id.

-- Without a recipient of its own, an email has the erased address of its order.
create function erase_emails_of_order() returns trigger language plpgsql as $$
begin
	update public.email_request set recipient = null, data = null where order_id = new.order_id;
	return null;
end $$;

-- A trigger, so that it also covers older versions of order-service.
create trigger emails_erased after insert on erased_order
	for each row execute function erase_emails_of_order();
