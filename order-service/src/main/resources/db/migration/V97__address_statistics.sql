-- Without statistics on these expressions, the planner expects most addresses to be international, and a search by address
-- scans the whole table. It does not use the statistics of a partial index.
create statistics orders_international_address on (customer_email || lower(customer_email)) from orders;
create statistics email_request_international_address on (recipient || lower(recipient)) from email_request;

-- Not a small table: plans that are cached for it would scan it during the first burst.
do $$ begin
	if exists (select from orders offset 1000) then
		analyze orders;
	end if;
end $$;
